import { useEffect, useRef } from 'react';
import { usePage } from '../../hooks/page.ts';
import type {
  ExportableTable,
  LabConclusion,
  ViewExportRegistry,
} from '../../hooks/view-export.ts';

/** Offers something of the answer on screen for as long as it is there. */
function useExportProvider<K extends 'answer' | 'verdict'>(
  key: K,
  getValue: NonNullable<ViewExportRegistry[K]>,
): void {
  const { viewExports } = usePage();
  const latest = useRef(getValue);
  latest.current = getValue;
  useEffect(() => {
    const provider = (() => latest.current()) as ViewExportRegistry[K];
    viewExports[key] = provider;
    return () => {
      if (viewExports[key] === provider) viewExports[key] = null as ViewExportRegistry[K];
    };
  }, [viewExports, key]);
}

/** Offers the answer as data, for files; null while there is none. */
export const useExportableRows = (getValue: () => ExportableTable | null): void =>
  useExportProvider('answer', getValue);

/** Offers question and answer in words. */
export const useExportableFinding = (getValue: () => LabConclusion): void =>
  useExportProvider('verdict', getValue);
