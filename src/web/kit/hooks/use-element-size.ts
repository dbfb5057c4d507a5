import { type RefObject, useEffect, useState } from 'react';
import { watchPrinting } from '../../../graphics/host/printing.ts';

export interface ElementSize {
  readonly width: number;
  readonly height: number;
}

function measureContentBox(element: Element): ElementSize {
  const { paddingLeft, paddingRight, paddingTop, paddingBottom } = getComputedStyle(element);
  return {
    width: element.clientWidth - Number.parseFloat(paddingLeft) - Number.parseFloat(paddingRight),
    height: element.clientHeight - Number.parseFloat(paddingTop) - Number.parseFloat(paddingBottom),
  };
}

/** Returns the size of an element's content box in CSS pixels, or null before layout. */
export function useElementSize(element: RefObject<Element | null>): ElementSize | null {
  const [size, setSize] = useState<ElementSize | null>(null);
  useEffect(() => {
    const target = element.current;
    if (!target) return;
    const update = ({ width, height }: ElementSize): void =>
      setSize((old) => (old?.width === width && old.height === height ? old : { width, height }));
    const observer = new ResizeObserver(([entry]) => entry && update(entry.contentRect));
    observer.observe(target);
    const listener = new AbortController();
    watchPrinting(() => update(measureContentBox(target)), listener.signal);
    return () => {
      observer.disconnect();
      listener.abort();
    };
  }, [element]);
  return size;
}
