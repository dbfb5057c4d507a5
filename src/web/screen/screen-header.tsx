import { useLayoutEffect, useState } from 'react';
import { createHeader, type Place } from '../frame/header.ts';
import { usePage } from '../kit/hooks/page.ts';
import { Mounted } from './mounted.tsx';

interface ScreenHeaderProps {
  readonly place: Place;
  /** Set on the table of contents, which covers another screen. */
  readonly onClose?: () => void;
}

export function ScreenHeader({ place, onClose }: ScreenHeaderProps) {
  const { headerActions, createEmbedHeader } = usePage();
  const [header] = useState(() =>
    createEmbedHeader
      ? { root: createEmbedHeader(), setPlace: null }
      : createHeader(headerActions, onClose),
  );
  useLayoutEffect(() => header.setPlace?.(place));
  return <Mounted element={header.root} />;
}
