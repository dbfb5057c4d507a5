import type { Page } from '@playwright/test';

export const shareDialog = (page: Page) => page.getByRole('dialog', { name: 'Share' });

/** Opens the Share panel, expands its options and selects a tab. */
export async function openShareTab(page: Page, name: string): Promise<void> {
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  await shareDialog(page).getByRole('button', { name: 'More options' }).click();
  await shareDialog(page).getByRole('tab', { name }).click();
}

export const PUBLIC_SITE = 'https://redoscope.example/path/';

/** Runs in the page. Adds the tag that a build with `PAGE_URL` has, so that links are public. */
export function namePublicSite(url: string): void {
  const meta = Object.assign(document.createElement('meta'), { name: 'public-site', content: url });
  document.head.append(meta);
}
