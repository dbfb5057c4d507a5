import { describe, expect, it } from 'vitest';
import type { Statement } from '../statements/statement.ts';
import { bootstrapVolume, DEFAULT_VOLUME, mapRows, type VolumeSpec } from '../volume.ts';
import { generateTransaction, generateWriteBurst } from '../workload.ts';
import { hotRowPrice, withInitialPrice } from './prices.ts';

const HOT = { readPermille: 0, skewPermille: 1000, statementsPerTransaction: 1, hotRowId: 1900 };

const itemsOf = (statements: readonly Statement[]) =>
  statements.flatMap((each) => {
    if (each.kind === 'update') return each.set.map((set) => 'value' in set && set.value);
    return each.kind === 'insert' ? each.rows.map((row) => row[1]) : [];
  });

describe('the hot row’s prices', () => {
  it('rise by uneven steps, and start over before they need a fifth digit', () => {
    const prices = Array.from({ length: 20_000 }, (_, i) => hotRowPrice(i));
    expect(prices.slice(0, 6)).toEqual(['$12', '$15', '$19', '$24', '$30', '$32']);
    expect(prices.filter((price) => !/^\$\d{2,4}$/.test(price))).toEqual([]);
    const dollars = prices.map((price) => Number(price.slice(1)));
    const notRising = dollars.flatMap((each, i) =>
      i > 0 && each - dollars[i - 1]! < 2 ? `${dollars[i - 1]} → ${each}` : [],
    );
    expect(new Set(notRising)).toEqual(new Set(['9990 → 12']));
  });

  it.each([1, 3, 20])('follow in order through a burst of %i-statement transactions', (count) => {
    const burst = generateWriteBurst({ ...HOT, statementsPerTransaction: count }, 500, 7);
    expect(itemsOf(burst.flat())).toEqual(
      Array.from({ length: 500 * count }, (_, i) => hotRowPrice(i + 1)),
    );
  });

  it('are item names in older engines', () => {
    const turns = [0, 1, 2].flatMap((turn) => generateTransaction(HOT, 7, undefined, turn, false));
    expect(itemsOf(turns)).toEqual(['lamp', 'chair', 'kettle']);
  });
});

describe('the hot row’s initial price', () => {
  const rowsOf = (spec: VolumeSpec) => spec.databases[0]!.tables[0]!.rows;

  it('replaces only that row’s item, with or without prebuilt pages', () => {
    const priced = withInitialPrice(DEFAULT_VOLUME, 1900);
    expect(rowsOf(priced)).toEqual(rowsOf(DEFAULT_VOLUME).with(90, [1900, '$12']));
    const layout = { groups: 1, pagesPerGroup: 31 };
    expect(bootstrapVolume(priced, layout)).toStrictEqual(
      bootstrapVolume(withInitialPrice(structuredClone(DEFAULT_VOLUME), 1900), layout),
    );
  });

  it.each([1900, 1905, 0])('leaves a scenario’s own rows alone, for the ID %i', (id) => {
    const own = mapRows(DEFAULT_VOLUME, 'shop', 'orders', ([key = 0]) => [key, 'mine']);
    expect(withInitialPrice(own, id)).toEqual(own);
  });
});
