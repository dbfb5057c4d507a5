/** What media queries report about the device. */
export interface Device {
  readonly width: number;
  readonly height: number;
  readonly reducedMotion: boolean;
}

export const DESKTOP: Device = { width: 1440, height: 900, reducedMotion: true };
export const PHONE: Device = { ...DESKTOP, width: 390, height: 844 };

let device = DESKTOP;

/** Evaluates one feature, such as `(min-width: 480px)` or `(width < 600px)`. */
function hasFeature(feature: string): boolean {
  if (feature.includes('prefers-reduced-motion: reduce')) return device.reducedMotion;
  if (feature.includes('orientation: landscape')) return device.width > device.height;
  const [, side, limit, unit] = /(width|height)\D+([\d.]+)(px|em)/.exec(feature) ?? [];
  if (!side) return feature.includes('hover: hover');
  const excess = device[side as 'width' | 'height'] - Number(limit) * (unit === 'em' ? 16 : 1);
  if (excess === 0) return /min-|max-|=/.test(feature);
  return /min-|>/.test(feature) === excess > 0;
}

const evaluate = (query: string): boolean =>
  query.split(',').some((alternative) => alternative.split(' and ').every(hasFeature));

const lists = new Map<string, EventTarget & { matches: boolean }>();

export function matchMedia(query: string) {
  const list = lists.get(query) ?? Object.assign(new EventTarget(), { matches: evaluate(query) });
  lists.set(query, list);
  return list;
}

export function emulateDevice(next: Device): void {
  device = next;
  Object.assign(globalThis, { innerWidth: device.width, innerHeight: device.height });
  for (const [query, list] of lists) {
    const matches = evaluate(query);
    if (matches === list.matches) continue;
    list.matches = matches;
    list.dispatchEvent(Object.assign(new Event('change'), { matches }));
  }
}
