import { useEffect, useRef } from 'react';
import { usePage } from '../../../kit/hooks/page.ts';
import type { ViewExportRegistry } from '../../../kit/hooks/view-export.ts';

/** Offers the experiment's table (`answer`) or its conclusion (`verdict`) for export while it is mounted. */
export function useExportProvider<K extends 'answer' | 'verdict'>(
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
