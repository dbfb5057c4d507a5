import { isOpening } from '../../../app/run/opened-after-acts.ts';
import { AccountPresenter } from '../../../app/sandbox/replay/account-presenter.ts';
import type { SandboxPage } from '../sandbox-page.ts';
import { mountStrip } from '../strip/mount-strip.ts';
import { ListPlacement } from './list-placement.ts';

/** A replay must not move on from a machine or a record that the user has just chosen to look at. */
function pauseReplayOnInspection({ rendered, choices, playerHandle }: SandboxPage): void {
  const { stepper, recordSelection } = playerHandle;
  const read = () => recordSelection.current()?.targetId ?? choices.opened.value?.id;
  let inspected = read();
  rendered.subscribe(() => {
    const before = inspected;
    inspected = read();
    if (inspected && inspected !== before && stepper.replay?.isPlaying()) stepper.replay.toggle();
  });
}

/** Adds everything that shows the run's account to the page. */
export function mountAccount(page: SandboxPage): void {
  page.presenter.account = new AccountPresenter(page.playerHandle, () => page.paint());
  mountStrip(page);
  pauseReplayOnInspection(page);
  const list = new ListPlacement(page);
  page.whileShown(() => list.follow());
  // Until a link has opened, the account changes neither the caption nor the picture.
  if (!isOpening(page.playerHandle.player)) page.paint();
}
