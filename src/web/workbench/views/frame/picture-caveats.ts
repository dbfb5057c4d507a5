import { useLayoutEffect } from 'react';
import { hasCaveat } from '../../../../analysis/account/stated-caveats.ts';
import { showCaveats } from '../../../../app/account/shown-caveats.ts';
import type { Scene } from '../../../../graphics/scene/drawing/display-list.ts';
import { usePage } from '../../../kit/hooks/page.ts';

/** Reads the scene, because a picture chooses each label's wording by the space that it has. */
export const caveatsDrawnIn = ({ ground, actors, front }: Scene): string =>
  [ground, actors, front]
    .flatMap((items) => items.flatMap((item) => (item.kind === 'text' ? item.text : [])))
    .filter(hasCaveat)
    .join(' ');

/** Keeps the rest of the screen from repeating the caveats that the view's picture shows. */
export function usePictureCaveats(text: string): void {
  const { player } = usePage();
  useLayoutEffect(() => {
    showCaveats(player, 'picture', text);
    return () => showCaveats(player, 'picture', '');
  }, [player, text]);
}
