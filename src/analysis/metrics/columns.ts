import { median } from 'd3-array';
import type { Micros } from '../../sim/engine/time.ts';
import type { Bucket } from '../account/clients/bucket.ts';

/** Returns the pixel at which the time axis draws a time. */
export type PixelOf = (us: Micros) => number;

/** The durations that ended within one pixel of the axis. */
export interface Column {
  /** When the longest of them ended. */
  readonly timeUs: Micros;
  readonly count: number;
  readonly minUs: Micros;
  readonly medianUs: Micros;
  readonly maxUs: Micros;
}

function columnOf([first, ...others]: readonly [Bucket, ...Bucket[]]): Column {
  let { min, max, count } = first;
  const values = [...first.values];
  for (const each of others) {
    if (each.min.value < min.value) min = each.min;
    if (each.max.value > max.value) max = each.max;
    count += each.count;
    values.push(...each.values);
  }
  const medianUs = count === 1 ? max.value : (median(values) ?? max.value);
  return { timeUs: max.timeUs, count, minUs: min.value, medianUs, maxUs: max.value };
}

export function toColumns(buckets: readonly Bucket[], pixelOf: PixelOf): readonly Column[] {
  const groups: [Bucket, ...Bucket[]][] = [];
  let lastPx = Number.NaN;
  for (const bucket of buckets) {
    const px = pixelOf(bucket.max.timeUs);
    if (px === lastPx) groups.at(-1)?.push(bucket);
    else groups.push([bucket]);
    lastPx = px;
  }
  return groups.map(columnOf);
}
