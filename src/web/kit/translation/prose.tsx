import { NODE_NAME } from '../../../text/node-names.ts';

/** A caption quotes a statement at its end, as in "app3 to R1: SELECT * FROM orders". */
const QUOTED_SQL =
  /(?<=: )((?:SELECT|INSERT|UPDATE|DELETE|REPLACE|CREATE|ALTER|DROP|SET|SHOW|EXPLAIN|BEGIN|COMMIT|ROLLBACK)\b.*)/s;

/** Renders text in which node names and quoted SQL are excluded from page translation. */
export function Prose({ text }: { readonly text: string }) {
  const [sentence = '', sql] = text.split(QUOTED_SQL);
  return [...sentence.split(NODE_NAME), ...(sql ? [sql] : [])].map((part, i) =>
    i % 2 ? (
      // biome-ignore lint/suspicious/noArrayIndexKey: the parts have no identity but their position.
      <bdi key={i} translate="no" className={part === sql ? undefined : 'node-name'}>
        {part}
      </bdi>
    ) : (
      part
    ),
  );
}
