/** What a failed stage reports in the summary. */
export interface Failures {
  readonly names: readonly string[];
  /** A command that reruns less than the whole stage, if there is one. */
  readonly rerun?: string;
}

/** What a stage's process left behind. */
export interface StageOutput {
  readonly stdout: string;
  readonly stderr: string;
  /** The contents of the report file, or an empty string if the process wrote none. */
  readonly report: string;
}

export interface FileTime {
  /** The test file's path from the repository root, with forward slashes. */
  readonly path: string;
  readonly seconds: number;
}

export interface Stage {
  readonly name: string;
  /** The shell command that runs this stage alone. */
  readonly command: string;
  /** An equivalent command that takes less CPU time, for the runner's own use. */
  readonly tunedCommand?: string;
  /** Returns the arguments for Node that run the same tests and also write a report file. */
  readonly withReport?: (path: string) => { args: string[]; env?: Record<string, string> };
  /** The stages that must end first, whether or not they pass. */
  readonly after?: readonly Stage[];
  /** The stages that must pass first. */
  readonly needs?: readonly Stage[];
  /** True to yield the CPU to the other stages, and so use the time that they leave idle. */
  readonly hasLowPriority?: boolean;
  /** True if the run may pass although this stage fails and those that need it do not run. */
  readonly isOptional?: boolean;
  readonly readFailures?: (output: StageOutput) => Failures;
  readonly readTimes?: (report: string) => FileTime[];
}

export interface StageResult {
  readonly name: string;
  /** An optional stage that fails is `unavailable`. */
  readonly status: 'passed' | 'failed' | 'unavailable' | 'not run';
  readonly seconds: number;
  /** The failures by name, or the reason why the stage did not run. */
  readonly details: readonly string[];
  readonly rerun: string;
  /** Only a test runner that has written its report has these. */
  readonly fileTimes?: readonly FileTime[];
}
