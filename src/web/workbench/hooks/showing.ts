import { useEffect, useRef } from 'react';
import type { PictureMaker } from './offer.ts';
import { usePage } from './page.ts';

const always = (): boolean => true;

/** Offers a view's picture for export and print as long as the view is on screen. */
export function useShowing(snapshot: PictureMaker, isReady: () => boolean = always): void {
  const { showing, store } = usePage();
  const latest = useRef({ snapshot, isReady });
  latest.current = { snapshot, isReady };
  useEffect(
    () =>
      showing.show({
        view: store.getState().tab,
        snapshot: (how) => latest.current.snapshot(how),
        isReady: () => latest.current.isReady(),
      }),
    [showing, store],
  );
}
