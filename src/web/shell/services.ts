import type { PageServices } from '../kit/hooks/page.ts';
import type { LandingPage } from '../landing/landing-page.ts';

export interface ShellServices extends PageServices {
  /** Returns the small player, which is created on first use. */
  landingPage(): LandingPage;
}
