import { useEffect, useLayoutEffect, useRef } from 'react';
import { usePage } from '../kit/hooks/page.ts';
import type { LandingPage } from '../landing/landing-page.ts';

/** The glyphs that these screens draw, for the legend of an exported image. */
const LEGEND_GLYPHS = ['redo', 'ack', 'page'];

type ScreenContent = Pick<LandingPage, 'says'> &
  Partial<Pick<LandingPage, 'snapshot' | 'displayList'>>;

/** Offers the screen's headline and picture to Share, to printing and to the console API. */
export function useScreenExport(getContent: () => ScreenContent): void {
  const { api, viewExports } = usePage();
  // Share reads the content while it renders, which `useEffectEvent` does not allow.
  const latest = useRef(getContent);
  useLayoutEffect(() => {
    latest.current = getContent;
  });
  useEffect(() => {
    const content = (): ScreenContent => latest.current();
    api.setDisplayList(() => content().displayList?.() ?? []);
    api.setReady();
    return viewExports.register({
      view: 'cluster',
      snapshot: ({ theme }) => content().snapshot?.(theme) ?? null,
      isReady: () => true,
      overrides: { caption: () => content().says, marks: LEGEND_GLYPHS },
    });
  }, [api, viewExports]);
}
