import { checkScreen, compareScreens, isSame } from './checks.testkit.ts';
import type { Driver, Fault, Screen } from './driver.testkit.ts';
import {
  checkExperiments,
  checkNext,
  checkReloadedWord,
  checkSharedWord,
} from './mode-checks.testkit.ts';
import { checkPress } from './press-checks.testkit.ts';
import { checkStepperPress } from './stepper-checks.testkit.ts';

/**
 * One user's visit. It performs actions through a driver, and checks the screen after each. Its
 * model of the app is the screen that each entry of the browser's history last showed.
 */
export class Session {
  readonly driver: Driver;
  /** The actions so far, worded as instructions that a person can repeat. */
  readonly actions: string[] = [];
  /** The screens at which the user's seeks ended. */
  readonly seekResults: Screen[] = [];
  /** The links to all screens so far. */
  readonly links = new Set<string>();
  screen: Screen;
  readonly #history: Screen[] = [];
  readonly #onFault: (fault: Fault) => void;

  constructor(driver: Driver, screen: Screen, onFault: (fault: Fault) => void) {
    this.driver = driver;
    this.screen = screen;
    this.#history[screen.historyIndex] = screen;
    this.#onFault = onFault;
  }

  report(faults: Iterable<Fault>): void {
    for (const fault of faults) this.#onFault(fault);
  }

  /** Returns the names of the enabled controls that match. */
  find(name: string | RegExp): readonly string[] {
    return this.screen.controls.filter((each) =>
      typeof name === 'string' ? each === name : name.test(each),
    );
  }

  offers(name: string | RegExp): boolean {
    return this.find(name).length > 0;
  }

  /** Presses the matching control, if there is one. `choice` selects among several. */
  async press(pattern: string | RegExp, choice = 0): Promise<void> {
    const names = this.find(pattern).toSorted();
    const name = names[choice % names.length];
    if (name === undefined) return;
    const before = this.screen;
    await this.perform(`press “${name}”`, () => this.driver.press(name));
    this.report(checkPress(name, before, this.screen));
    this.report(checkNext(name, before, this.screen));
    this.report(checkStepperPress(name, before, this.screen));
  }

  /** Performs an action. If it opens another screen, it must add exactly one history entry. */
  async perform(label: string, action: () => Promise<void>): Promise<void> {
    const before = this.screen;
    const after = await this.#observe(label, action);
    const added = after.historyIndex - before.historyIndex;
    if (added > 0) this.#history.length = after.historyIndex + 1;
    // Steps read as the first screen. With the tools, their end only uncovers the open view.
    const uncoversView =
      before.steps.length > 0 &&
      before.controls.includes('Fewer tools') &&
      after.kind === 'workbench';
    if (added > 1 || (added < 1 && !uncoversView && !isSame(before, after, 'screen')))
      this.#onFault({
        kind: `Back would not return to the previous screen (${before.kind} to ${after.kind})`,
        message: `${added} history entries lead from “${before.place}” to “${after.place}”`,
      });
  }

  /** Returns the screen that Back (-1) or Forward (1) should show, if there is one. */
  adjacentEntry(direction: 1 | -1): Screen | undefined {
    return this.#history[this.screen.historyIndex + direction];
  }

  async traverse(direction: 1 | -1): Promise<void> {
    const [before, expected] = [this.screen, this.adjacentEntry(direction)];
    if (!expected) return;
    const label = direction < 0 ? 'Back' : 'Forward';
    const after = await this.#observe(`go ${label}`, () => this.driver.traverse(direction));
    // Between two of the workbench's views of one run, or out of the course, the run stays where it is.
    const keepsRun =
      (before.kind === 'course' || [before, expected].every(({ kind }) => kind === 'workbench')) &&
      before.run.scenario.id === expected.run.scenario.id &&
      isSame(before, after, 'events');
    this.report(compareScreens(label, expected, after, keepsRun ? ['screen'] : undefined));
  }

  async reload(): Promise<void> {
    const before = this.screen;
    const after = await this.#observe('reload', () => this.driver.reload());
    this.report(checkReloadedWord(before, after));
    this.report(
      compareScreens(before.isPlaying ? 'reload during playback' : 'reload', before, after),
    );
  }

  async #observe(label: string, action: () => Promise<void>): Promise<Screen> {
    this.actions.push(label);
    await action();
    const screen = await this.driver.read();
    this.report(checkExperiments(this.screen, screen));
    this.screen = screen;
    this.#history[screen.historyIndex] = screen;
    this.links.add(screen.link);
    this.report(checkScreen(screen));
    this.report(this.driver.takeFaults?.() ?? []);
    const shared = await this.driver.readInNewTab(screen.link);
    this.report(shared.errors.map((message) => ({ kind: 'shared link: error', message })));
    this.report(compareScreens('shared link', screen, shared));
    this.report(checkSharedWord(screen, shared));
    return screen;
  }
}
