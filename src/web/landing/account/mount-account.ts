import type { LandingPage } from '../landing-page.ts';
import { mountStrip } from '../strip/mount-strip.ts';

/** Adds everything that shows the run's account to the page. */
export function mountAccount(page: LandingPage): void {
  mountStrip(page);
  page.paint();
}
