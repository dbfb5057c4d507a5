import type { LandingPage } from '../landing-page.ts';

/** Adds everything that shows the run's account to the page. */
export function mountAccount(page: LandingPage): void {
  page.paint();
}
