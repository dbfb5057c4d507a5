import { accountFeedOf } from '../../../app/account/account-feed.ts';
import { hasStartedOver } from '../../../app/run/start-over.ts';
import { AccountPresenter } from '../../../app/sandbox/replay/account-presenter.ts';
import type { SandboxController } from '../../../app/sandbox/sandbox-controller.ts';
import { stopAll } from '../../kit/stop-all.ts';
import styles from '../strip/strip.module.css';
import { StripDrawing } from '../strip/strip-drawing.tsx';
import { ListOpener, PlacedList } from './account-list.tsx';
import { entriesOf } from './account-section.tsx';

/** A replay must not move on from a machine or a record that the user has just chosen to look at. */
function pauseReplayOnInspection({ state, choices, playing }: SandboxController): void {
  const { director, recordSelection } = playing;
  const read = () => recordSelection.current()?.targetId ?? choices.opened.value?.id;
  let inspected = read();
  state.subscribe(() => {
    const before = inspected;
    inspected = read();
    if (inspected && inspected !== before && director.isReplaying() && director.isPlaying())
      director.toggle();
  });
}

/** A subscriber makes the account record the run, which other screens do not need. */
function followHistory({ state, playing }: SandboxController): () => void {
  const { player } = playing;
  const update = (): void => {
    const hasHistory =
      entriesOf(playing).length > 0 || player.branches().length > 0 || hasStartedOver(player);
    if (hasHistory !== state.getState().hasHistory) state.setState({ hasHistory });
  };
  const stop = stopAll(
    [state, accountFeedOf(playing).state].map((source) => source.subscribe(update)),
  );
  update();
  return stop;
}

function connect(sandbox: SandboxController): void {
  sandbox.presenter.account = new AccountPresenter(sandbox.playing, sandbox.refresh);
  pauseReplayOnInspection(sandbox);
  sandbox.whileShown(() => followHistory(sandbox));
}

/** Everything that shows the run's account. */
export const ACCOUNT_PARTS = {
  connect,
  ListOpener,
  PlacedList,
  StripDrawing,
  stripClass: styles['strip'],
};
