import { aimAt } from '../../checker/fuzz/aims.ts';
import { MUTATIONS, type Mutation } from '../../protocol/settings/mutation-list.ts';

/** What comes of a broken invariant, by what a client has of it. */
interface Harm {
  /** What broken rules do that lead to it, as a heading. */
  readonly title: string;
  /** What happened, by invariant. */
  readonly says: Readonly<Record<string, string>>;
}

const HARMS: readonly Harm[] = [
  {
    title: 'They lose what was answered',
    says: {
      I13: 'A commit that was answered is gone.',
      I15: 'A client was shown a row that is gone.',
      H1: 'A transaction was reported as a success, but was not committed as a whole.',
    },
  },
  {
    title: 'They give wrong rows',
    says: {
      I21: 'A SELECT was answered with wrong rows.',
      I14: 'Rows are left of a transaction that was rolled back.',
      H3: 'A client read a change that no reply had reported as committed.',
      H6: 'Two reads in one transaction saw different snapshots.',
    },
  },
  {
    title: 'They keep clients waiting for ever',
    says: { L1: 'A commit is never answered.' },
  },
  {
    title: 'They take a safeguard away, before any client can notice',
    says: {
      I2: 'More log is under way than a recovery would annul.',
      I3: 'A change counts as whole before its end.',
      I12: 'A durable record is on too few copies to be found for sure.',
      I19: 'A page in memory is not what the log makes of it.',
      I20: 'A read sees half a change.',
      I27: 'Records are still there that recovery has annulled.',
      I30: 'A copy was erased that still counted.',
      I33: 'Log is gone that a reader still needs.',
      I34: 'Log is gone that is kept nowhere else.',
      L2: 'A copy never catches up.',
    },
  },
];

/** What it means that an invariant does not hold; as it is called where nobody has put it otherwise. */
export const harmOf = (invariant: string, title: string): string =>
  HARMS.map(({ says }) => says[invariant]).find((says) => says !== undefined) ??
  `No longer true: ${title}.`;

/** Every rule that can be broken, by what comes of that. */
export const RULES_BY_HARM: readonly {
  readonly title: string;
  readonly rules: readonly Mutation[];
}[] = HARMS.map(({ title, says }) => ({
  title,
  rules: MUTATIONS.filter(({ id }) => aimAt(id).shows.some((invariant) => invariant in says)),
}));
