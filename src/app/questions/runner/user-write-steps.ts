import type { WriteLifecycle } from '../../../analysis/requests/write/write-lifecycle.ts';
import { WRITE_STATEMENT_KINDS } from '../../../analysis/writes/write-record.ts';
import type { WriteMoment } from '../../../lessons/captions/stepper/step-moment.ts';
import type { Run } from '../../../scenario/run.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import { comparePositions } from '../../../sim/engine/time.ts';
import type { ActionLine } from '../../../text/caption.ts';
import type { RunPlayer } from '../../run/run-player.ts';
import { RequestFollower } from '../../stepping/request-follower.ts';
import { WRITE } from '../../stepping/request-kinds.ts';

import { findStatement } from '../../tracing/find-statement.ts';

/** Steps through the latest write that the user sent in a question, as the first screen does. */
export class UserWriteSteps {
  readonly #player: RunPlayer;
  #followed: {
    readonly run: Run;
    readonly sent: unknown;
    readonly follower: RequestFollower<WriteLifecycle>;
  } | null = null;

  constructor(player: RunPlayer) {
    this.#player = player;
  }

  #follower(): RequestFollower<WriteLifecycle> | null {
    const player = this.#player;
    const run = player.run();
    const sent = run.interventions.findLast(
      ({ at, act }) => act.op === 'sql' && comparePositions(at, player.position()) < 0,
    );
    if (sent?.act.op !== 'sql') return null;
    if (this.#followed?.run === run && this.#followed.sent === sent) return this.#followed.follower;
    const start = findStatement(player, sent, ({ kind }) => WRITE_STATEMENT_KINDS.includes(kind));
    if (!start) return null;
    this.#followed = { run, sent, follower: new RequestFollower(player, WRITE, start.count) };
    return this.#followed.follower;
  }

  /** Returns the write's current step, or null before its start and after its outcome. */
  moment(): WriteMoment | null {
    const follower = this.#follower();
    return follower?.containsPlayhead() ? follower.moment() : null;
  }

  async #settle(): Promise<void> {
    const player = this.#player;
    if (player.isPlaying()) player.pause();
    await player.settled();
    if (player.state() === 'stepping') player.finishStep();
  }

  /** Starts the animation to the next step, and resolves to its line. */
  async forward(): Promise<ActionLine | null> {
    await this.#settle();
    await this.#follower()?.forward();
    return this.#follower()?.line() ?? null;
  }

  /** Applies acts at the moment on screen. */
  async apply(acts: readonly Act[]): Promise<void> {
    if (this.#player.state() === 'stepping') this.#player.pause();
    await this.#settle();
    this.#follower()?.apply(acts);
  }
}
