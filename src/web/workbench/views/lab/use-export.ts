import { useEffect, useRef } from 'react';
import { usePage } from '../../../kit/hooks/page.ts';
import type {
  ExportableTable,
  LabConclusion,
  ViewExportRegistry,
} from '../../../kit/hooks/view-export.ts';

/** Registers an export provider for the current experiment while the component is mounted. */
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

/**
 * Makes the experiment's results available for export as a table. `getValue` returns null until
 * there are results.
 */
export const useExportableRows = (getValue: () => ExportableTable | null): void =>
  useExportProvider('answer', getValue);

/** Makes the experiment's question and answer available for export as text. */
export const useExportableConclusion = (getValue: () => LabConclusion): void =>
  useExportProvider('verdict', getValue);
