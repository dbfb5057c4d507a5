import { expect, it } from 'vitest';
import { listActions } from '../../../analysis/account/actions/list-actions.ts';
import { computeAccount } from '../../../analysis/account/compute-account.ts';
import { endOfInstant } from '../../../sim/engine/time.ts';
import { accountFeedOf } from '../../account/account-feed.ts';
import { includeAgain, leaveOut } from '../../account/leave-out.ts';
import { fragmentOf } from '../../url/fragment.ts';
import { offeredActs } from '../answers/sandbox.testkit.ts';
import { linkTo, receive, scriptedRun } from './replay.testkit.ts';

type Page = Awaited<ReturnType<typeof receive>>;
type Choose = <T>(choices: readonly T[]) => T;

const SEED_COUNT = 4;
const MOVE_COUNT = 20;
const RUN = scriptedRun([
  [20, { op: 'crash-zone', az: 'C' }],
  [70, { op: 'slow', target: 'A1', on: true }],
]);

const MOVES: Readonly<Record<string, (page: Page, choose: Choose) => unknown>> = {
  async act({ presenter, player, screen }, choose) {
    await presenter.controls.act(choose(offeredActs(player.view())));
    expect(screen().isSummary).toBeUndefined();
  },
  seek: ({ player }, choose) => player.seek(endOfInstant(choose([10_000, 90_000, 250_000]))),
  play: ({ player }) => player.play(),
  watch: ({ presenter }) => presenter.controls.watch(),
  forward: ({ app }) => app.director.move(1, 'inner'),
  // The next move interrupts the replay's animation.
  async watchAndPress({ app, presenter }) {
    await presenter.controls.watch();
    if (presenter.screen().replayEntry !== undefined) void app.director.move(1);
  },
  back: ({ app }) => app.director.move(-1),
  escape: ({ app }) => app.director.escape(),
  undo: ({ presenter }) => presenter.controls.undo(),
  redo: ({ player }) => player.redo(),
  toggle({ app, player }, choose) {
    const action = choose(listActions(player.run()));
    return action?.status === 'applied' ? leaveOut(app.playing, action) : includeAgain(app.playing);
  },
  async reopen({ app, player }) {
    player.seek(player.position());
    const read = () => [player.hash(), player.run().interventions, player.run().leftOut];
    const before = read();
    await app.links.open(fragmentOf(app.links.currentLink()));
    await player.settled();
    expect(read()).toEqual(before);
  },
};

function expectConsistent({ app, player, screen, falseClaims }: Page): void {
  const { stepper } = app.playing;
  const { steps, replayEntry } = screen();
  expect(player.fault()).toBeNull();
  expect(stepper.isActive() && app.director.isReplaying()).toBe(false);
  expect([!!steps, replayEntry !== undefined]).toEqual([
    app.director.hasSteps(),
    app.director.isReplaying(),
  ]);
  if (!stepper.isActive()) expect(falseClaims()).toEqual([]);
}

it.for(Array.from({ length: SEED_COUNT }, (_, k) => k + 1))(
  'keeps the screen and the account true in random sequence %i',
  async (seed) => {
    let state = seed * 7_919;
    const choose: Choose = (choices) => {
      state = (state * 48_271) % 0x7fff_ffff;
      return choices[state % choices.length]!;
    };
    const page = await receive(linkTo({ ...RUN, seed }, 120), seed % 2 === 0);
    const { player, settle } = page;
    const feed = accountFeedOf(page.app.playing);
    // The feed follows the player only while it has a subscriber, as it does on the page.
    feed.state.subscribe(() => {});
    const names: string[] = [];
    try {
      while (names.length < MOVE_COUNT) {
        const [name, move] = choose(Object.entries(MOVES));
        names.push(name);
        await settle(move(page, choose));
        await settle(player.settled());
        expectConsistent(page);
      }
      const at = player.position();
      await settle(feed.reach(at));
      expect(feed.accountAt(at)?.account).toEqual(computeAccount(player.run(), at));
    } catch (cause) {
      throw new Error(`After ${names.join(', ')}: ${cause}`, { cause });
    }
  },
);
