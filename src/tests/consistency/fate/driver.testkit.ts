/** Uses the app as a reader does, and has the oracle judge every view after each move. */

import { accountFeedOf } from '../../../app/account/account-feed.ts';
import { loadDetails } from '../../../app/sandbox/details/load-details.ts';
import { SandboxPresenter } from '../../../app/sandbox/sandbox-presenter.ts';
import { latestWord } from '../../../scenario/acts/written-words.ts';
import type { Run } from '../../../scenario/run.ts';
import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import { comparePositions, endOfInstant, type Micros, seconds } from '../../../sim/engine/time.ts';
import { RunCopy } from '../claims/run-copy.testkit.ts';
import { openTwoClusters } from '../compare/driver.testkit.ts';
import type { Verdict } from '../metrics/verdict.testkit.ts';
import { judgeMarks, judgeSelect, judgeText } from './judge.testkit.ts';
import { isGone, isSafe, Oracle, type Truth } from './oracle.testkit.ts';
import { type Page, readMarks, VIEWS, type View, WORD } from './views.testkit.ts';

await loadDetails();

export interface FateVerdict extends Verdict {
  /** What the client knew and what storage held, such as "unknown discarded". */
  readonly fate: string;
}

async function openPage(run: Run): Promise<Page> {
  const page = await openTwoClusters(run);
  accountFeedOf(page.app.playing).state.subscribe(() => undefined);
  return { ...page, presenter: new SandboxPresenter(page.app.playing) };
}

export class Reader {
  readonly verdicts: FateVerdict[] = [];
  truth: Truth | undefined;
  #page: Page;
  #oracle: Oracle | null = null;
  #history = '';
  readonly #selected = new Set<string>();

  private constructor(page: Page) {
    this.#page = page;
  }

  static open = async (run: Run) => new Reader(await openPage(run));

  get view() {
    return this.#page.player.view();
  }

  write(): Promise<void> {
    this.#page.app.playing.word.setState(WORD);
    return this.#move('write', this.#page.presenter.controls.forward());
  }

  async act(...acts: readonly Act[]): Promise<void> {
    for (const act of acts.slice(0, -1)) await this.#settle(this.#page.presenter.controls.act(act));
    const names = acts.map((act) => Object.values(act).join(' '));
    await this.#move(
      names.join(', '),
      acts.at(-1) && this.#page.presenter.controls.act(acts.at(-1)!),
    );
  }

  /** Goes back if `us` is negative. The steps stay open for as long as they cover the playhead. */
  wait(us: Micros): Promise<void> {
    const { player } = this.#page;
    const toUs = Math.max(0, player.position().timeUs + us);
    return this.#move(`to ${toUs} µs`, player.seek(endOfInstant(toUs)));
  }

  /** Goes to `offsetUs` after the next event that passes the test, if there is one soon. */
  async waitFor(test: (event: AuroraEvent) => boolean, offsetUs: Micros): Promise<void> {
    const copy = this.#page.player.inspect((world) => new RunCopy(world));
    const fromUs = copy.nowUs;
    if (copy.run(seconds(5), test)) await this.wait(Math.max(0, copy.nowUs + offsetUs - fromUs));
  }

  /** Presses the stepper's main button, which may also crash the writer, apply a remedy or read the row. */
  async step(times: number): Promise<void> {
    for (let left = times; left > 0; left--) {
      const { presenter } = this.#page;
      const action = presenter.screen().steps?.action;
      if (!action || action === 'resume' || action === 'return') return;
      await this.#move(action, presenter.controls.forward());
    }
  }

  /** Follows Compare's race to its end. */
  async race(): Promise<void> {
    while (this.#page.mainLabel() === 'Next step') await this.#move('next', this.#page.press());
  }

  undo(): Promise<void> {
    this.#oracle = null;
    return this.#move('undo', this.#page.presenter.controls.undo());
  }

  async reopenLink(): Promise<void> {
    const link = this.#page.app.links.currentLink();
    this.#page = await openPage(this.#page.player.run());
    this.#oracle = null;
    await this.#move('reopen', this.#page.address.type(link.slice(link.indexOf('#'))));
  }

  async #settle(work: unknown): Promise<void> {
    const { player, frames, app, mirrored } = this.#page;
    let isDone = false;
    const done = Promise.resolve(work).finally(() => (isDone = true));
    const isBusy = () =>
      !isDone ||
      player.state() !== 'paused' ||
      accountFeedOf(app.playing).state.getState().isBehind ||
      (mirrored.timeline && !mirrored.isCaughtUp);
    for (let frame = 0; frame < 2 || isBusy(); frame++) {
      if (frame > 2_000) throw new Error(`the app never comes to rest after ${this.#history}`);
      await new Promise(setImmediate);
      if (player.isPlaying()) player.pause();
      frames.advance(100, 100);
    }
    await done;
  }

  async #move(name: string, work: unknown): Promise<void> {
    this.#history += `${name}; `;
    await this.#settle(work);
    const { player } = this.#page;
    const [run, at] = [player.run(), player.position()];
    const word = latestWord(run, at);
    if (!word) return;
    if (
      this.#oracle?.word.update !== word.update ||
      comparePositions(at, this.#oracle.world.position) < 0
    )
      this.#oracle = new Oracle(run, word);
    const truth = this.#oracle.advance(run, at);
    if (this.#oracle.world.hash() !== player.hash())
      throw new Error(`the oracle and the app see different runs after ${this.#history}`);
    this.truth = truth;
    const fate = `${truth.client} ${truth.storage}`;
    for (const { kind, falsehood } of this.#judge(truth, this.#oracle))
      this.verdicts.push({
        kind,
        fate,
        falsehood:
          falsehood && `${falsehood} (${fate}, on ${truth.holders.length}) after ${this.#history}`,
      });
  }

  *#judge(truth: Truth, oracle: Oracle): Iterable<Verdict> {
    for (const view of Object.keys(VIEWS) as View[])
      for (const text of VIEWS[view](this.#page, truth)) yield* judgeText(view, text, truth);
    const marked = readMarks(this.#page);
    if (marked) yield judgeMarks(marked, truth);
    const isDecided = (isSafe(truth) || isGone(truth)) && !oracle.isRecovering;
    if (!isDecided || this.#selected.has(truth.storage)) return;
    this.#selected.add(truth.storage);
    yield judgeSelect(truth, oracle.select());
  }
}
