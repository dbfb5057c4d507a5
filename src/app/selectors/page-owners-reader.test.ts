import { describe, expect, it } from 'vitest';
import { parseSql } from '../../sql/parse-sql.ts';
import { createPausedTestApp } from '../app.testkit.ts';
import type { AppServices } from '../app.ts';
import { PageOwnersReader } from './page-owners-reader.ts';

const SQL = `CREATE DATABASE crm; CREATE TABLE crm.people (id BIGINT PRIMARY KEY);
INSERT INTO crm.people VALUES ${Array.from({ length: 30 }, (_, i) => `(${i})`).join(', ')}`;

/** Returns the number of pages that each database owns in the volume. */
function pageCountsByDatabase(
  { player }: AppServices,
  reader: PageOwnersReader,
): Readonly<Record<string, number>> {
  const owners = reader.current(player);
  const counts: Record<string, number> = {};
  for (const { id } of player.view().groups)
    for (const { database, count } of owners.groupPages(id).databases)
      counts[database] = (counts[database] ?? 0) + count;
  return counts;
}

describe('PageOwnersReader', () => {
  it('stays correct after seeks in both directions and after undo', async () => {
    const { app, api } = await createPausedTestApp({ parse: parseSql });
    const reader = new PageOwnersReader();
    await api.open({ id: 'first-write', config: { workload: { perSecond: 50 } } });
    const start = pageCountsByDatabase(app, reader);
    expect(Object.keys(start)).toEqual(['shop']);
    await api.seek(50_000);
    const parsed = await parseSql(SQL);
    if (!parsed.ok) throw new Error(parsed.problem);
    const statements = parsed.value;
    await api.intervene({ op: 'sql', session: 101, endpoint: 'cluster', statements, text: SQL });
    await api.seek(300_000);
    const later = pageCountsByDatabase(app, reader);
    expect(later['crm']).toBeGreaterThan(3);
    const before = reader.current(app.player);

    await api.seek(40_000);
    expect(pageCountsByDatabase(app, reader)['crm']).toBeUndefined();
    await api.seek(300_000);
    expect(pageCountsByDatabase(app, reader)).toEqual(later);
    expect(pageCountsByDatabase(app, new PageOwnersReader())).toEqual(later);
    expect(reader.current(app.player).groupPages(0)).toEqual(before.groupPages(0));

    app.player.undo();
    expect(await app.player.settled()).toBe(true);
    expect(pageCountsByDatabase(app, reader)['crm']).toBeUndefined();
  });
});
