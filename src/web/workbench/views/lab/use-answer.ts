import { useEffect, useRef } from 'react';
import type { LabFinding, OfferedRows, Showing } from '../../hooks/offer.ts';
import { usePage } from '../../hooks/page.ts';

/** Offers something of the answer on screen for as long as it is there. */
function useOffered<K extends 'answer' | 'verdict'>(what: K, make: NonNullable<Showing[K]>): void {
  const { showing } = usePage();
  const latest = useRef(make);
  latest.current = make;
  useEffect(() => {
    const offered = (() => latest.current()) as Showing[K];
    showing[what] = offered;
    return () => {
      if (showing[what] === offered) showing[what] = null as Showing[K];
    };
  }, [showing, what]);
}

/** Offers the answer as data, for files; null while there is none. */
export const useExportableRows = (make: () => OfferedRows | null): void =>
  useOffered('answer', make);

/** Offers question and answer in words. */
export const useVerdict = (make: () => LabFinding): void => useOffered('verdict', make);
