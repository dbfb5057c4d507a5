import { JsonReporter, type TestModule } from 'vitest/node';

/**
 * Adds each file's time to Vitest's JSON report. The report's own times begin with a file's first
 * test, so they miss a simulation that runs while the file loads, or in its first `beforeAll`.
 */
// biome-ignore lint/style/noDefaultExport: Vitest loads a reporter by its default export.
export default class TimedJsonReporter extends JsonReporter {
  #files: { path: string; ms: number }[] = [];

  override onTestRunEnd(modules: readonly TestModule[]): Promise<void> {
    this.#files = modules.map((module) => {
      const { collectDuration, duration } = module.diagnostic();
      return { path: module.moduleId, ms: collectDuration + duration };
    });
    return super.onTestRunEnd(modules);
  }

  override writeReport(report: string): Promise<void> {
    return super.writeReport(JSON.stringify({ ...JSON.parse(report), files: this.#files }));
  }
}
