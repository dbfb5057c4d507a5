import { useEffect, useLayoutEffect, useRef } from 'react';
import type { DisplayItem, Scene } from '../../graphics/scene/drawing/display-list.ts';
import type { Theme } from '../../graphics/scene/theme/palettes.ts';
import { usePage } from '../kit/hooks/page.ts';

interface ScreenContent {
  readonly says: string;
  snapshot?(theme: Theme): Scene | null;
  displayList?(): readonly DisplayItem[];
}

/** Offers the screen's headline and picture to Share and to the console API. */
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
      snapshot: (theme) => content().snapshot?.(theme) ?? null,
      isReady: () => true,
      overrides: { caption: () => content().says },
    });
  }, [api, viewExports]);
}
