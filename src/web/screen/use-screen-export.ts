import { useEffect } from 'react';
import type { DisplayItem, Scene } from '../../graphics/scene/drawing/display-list.ts';
import type { Theme } from '../../graphics/scene/theme/palettes.ts';
import { usePage } from '../kit/hooks/page.ts';
import { useLatest } from '../kit/hooks/use-listeners.ts';

/** Usually the picture's host. */
interface ScreenPicture {
  snapshot(theme: Theme): Scene | null;
  displayList?(): readonly DisplayItem[];
}

export interface ScreenContent {
  readonly says: string;
  readonly picture?: ScreenPicture | null | undefined;
}

/** Offers the screen's headline and picture to Share and to the console API. */
export function useScreenExport(getContent: () => ScreenContent): void {
  const { api, viewExports } = usePage();
  // Share reads the content while it renders, which `useEffectEvent` does not allow.
  const latest = useLatest(getContent);
  useEffect(() => {
    const content = (): ScreenContent => latest.current();
    api.setDisplayList(() => content().picture?.displayList?.() ?? []);
    api.setReady();
    return viewExports.register({
      view: 'cluster',
      snapshot: (theme) => content().picture?.snapshot(theme) ?? null,
      isReady: () => true,
      overrides: { caption: () => content().says },
    });
  }, [api, viewExports, latest]);
}
