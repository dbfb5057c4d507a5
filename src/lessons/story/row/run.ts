/** An idle cluster of twelve storage nodes, each with segments of two of the four protection groups. */
import type { Act } from '../../../sim/aurora/intervention.ts';
import { printStatement } from '../../../sim/database/statements/print-statement.ts';
import { DEFAULT_VOLUME } from '../../../sim/database/volume.ts';
import { writeWordAct } from '../../captions/stepper/word-acts.ts';
import type { QuestionOpening } from '../../kit/question.ts';
import { createWordRun, WHOLE_CACHE_PAGES } from '../word-run.ts';

export const SHOP = { database: 'shop', table: 'orders' } as const;
export const BLOG = { database: 'blog', table: 'tags' } as const;
export const DATABASES: readonly string[] = [SHOP.database, BLOG.database];
type WordTable = typeof SHOP | typeof BLOG;

const tables = DEFAULT_VOLUME.databases.flatMap((database) => database.tables);

/** With these orders and this group size, the reader's row is on the same page as in the other questions. */
const RUN = createWordRun(
  {
    hostsPerZone: 4,
    groups: 4,
    pagesPerGroup: 10,
    cachePages: 2 * WHOLE_CACHE_PAGES,
    volume: {
      databases: [
        {
          name: SHOP.database,
          tables: tables.map(({ create, rows }) => ({ create, rows: rows.slice(72, 114) })),
        },
        {
          name: BLOG.database,
          tables: tables.map(({ create, rows }) => ({
            create: { ...create, name: BLOG },
            rows: rows.slice(1, 19).map(([, item = null], k) => [k + 1, item]),
          })),
        },
      ],
    },
  },
  [],
  1,
);

export const opening = (): QuestionOpening => ({ run: RUN, at: { timeUs: 1, n: 0 }, rateUs: 500 });

/** An order on the other six nodes, and a tag in the same group as the reader's row. */
export const OTHER_ORDER = { table: SHOP, key: 1_920, word: 'tea' };
export const BLOG_TAG = { table: BLOG, key: 1, word: 'news' };

export interface RowUpdate {
  readonly table: WordTable;
  readonly key: number;
  readonly word: string;
}

export function updateAct(writer: string, { table, key, word }: RowUpdate): Act {
  const act = writeWordAct(key, word, writer);
  const statements = act.statements.map((each) =>
    each.kind === 'update' ? { ...each, table } : each,
  );
  return { ...act, statements, text: statements.map(printStatement).join('') };
}
