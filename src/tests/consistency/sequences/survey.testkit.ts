import * as fc from 'fast-check';
import { formatCount } from '../../../text/format.ts';
import { commandSequence } from './commands.testkit.ts';
import type { Driver, Fault } from './driver.testkit.ts';
import { Session } from './session.testkit.ts';

/** Opens the first screen in a new tab. */
type OpenDriver = () => Promise<Driver>;

interface Setup {
  readonly open: OpenDriver;
  readonly sequence: typeof commandSequence;
}

/** A fault with the actions that led to it. */
interface Finding extends Fault {
  readonly seed: number;
  readonly actions: readonly string[];
}

/**
 * Runs the sequence of one seed to its end, and returns the first finding of each kind. With
 * `shrinkKind`, it stops at that kind instead, and returns the shortest sequence that still has it.
 */
async function runSeed(
  { open, sequence }: Setup,
  seed: number,
  shrinkKind?: string,
  deadlineMs = Infinity,
) {
  let result = { findings: new Map<string, Finding>(), actionCount: 0 };
  const property = fc.property(sequence(seed), async ([first, rest]) => {
    if (Date.now() >= deadlineMs) return true;
    const findings = new Map<string, Finding>();
    const record = (fault: Fault): void => {
      if (!findings.has(fault.kind))
        findings.set(fault.kind, { ...fault, seed, actions: [...session.actions] });
    };
    const driver = await open();
    const session: Session = new Session(driver, await driver.read(), record);
    const hasFailed = (): boolean => shrinkKind !== undefined && findings.has(shrinkKind);
    function* untilFailure() {
      for (const command of [first, ...rest]) if (!hasFailed()) yield command;
    }
    try {
      await fc.asyncModelRun(() => ({ model: session, real: driver }), untilFailure());
    } catch (error) {
      const [summary] = String(error).split('\n');
      record({ kind: `exception: ${summary}`, message: (error as Error).stack ?? '' });
    }
    if (shrinkKind === undefined || hasFailed())
      result = { findings, actionCount: session.actions.length };
    return !hasFailed();
  });
  try {
    await fc.assert(property, { seed, numRuns: 1, plugins: [fc.unbiased()] });
  } catch (error) {
    // While a finding is being shrunk, the property is meant to fail.
    if (result.findings.size === 0) throw error;
  }
  return result;
}

/** Runs seeded sequences, keeps going after a fault, and groups the faults by kind. */
export class Survey {
  actionCount = 0;
  readonly #setup: Setup;
  readonly #findings = new Map<string, readonly Finding[]>();

  constructor(open: OpenDriver, sequence = commandSequence) {
    this.#setup = { open, sequence };
  }

  /** Runs one sequence. Returns the kinds of fault that no earlier sequence had. */
  async run(seed: number): Promise<readonly string[]> {
    const { findings, actionCount } = await runSeed(this.#setup, seed);
    const newKinds = [...findings.keys()].filter((kind) => !this.#findings.has(kind));
    this.actionCount += actionCount;
    for (const [kind, finding] of findings)
      this.#findings.set(kind, [...(this.#findings.get(kind) ?? []), finding]);
    return newKinds;
  }

  /**
   * Describes each kind of fault by one sequence, and spends up to `shrinkMs` on shrinking them.
   * Returns '' if there were no faults.
   */
  async report(replayCommand: (seed: number) => string, shrinkMs = 60_000): Promise<string> {
    const deadlineMs = Date.now() + shrinkMs;
    const sections: string[] = [];
    for (const [kind, all] of this.#findings) {
      const shortest = all.reduce((a, b) => (b.actions.length < a.actions.length ? b : a));
      const { findings } = await runSeed(this.#setup, shortest.seed, kind, deadlineMs);
      const { actions, message, seed } = findings.get(kind) ?? shortest;
      const lines = [
        `${kind}, in ${formatCount(all.length, 'sequence')}`,
        ...actions.map((action, k) => `${k + 1}. ${action}`),
        `Fault: ${message}`,
        `Replay: ${replayCommand(seed)}`,
      ];
      sections.push(lines.join('\n  '));
    }
    return sections.sort().join('\n\n');
  }
}
