import type { LandingPage } from '../landing-page.ts';
import { AccountPresenter } from '../replay/account-presenter.ts';
import { mountStrip } from '../strip/mount-strip.ts';
import { ListPlacement } from './list-placement.ts';

/** Adds everything that shows the run's account to the page. */
export function mountAccount(page: LandingPage): void {
  page.presenter.account = new AccountPresenter(page.playerHandle, () => page.paint());
  mountStrip(page);
  const list = new ListPlacement(page);
  page.whileShown(() => list.follow());
  page.paint();
}
