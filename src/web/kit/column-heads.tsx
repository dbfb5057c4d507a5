import type { PropsWithChildren } from 'react';

/** A table's header row. The children are the cells before the named columns. */
export const ColumnHeads = ({
  names,
  children,
}: PropsWithChildren<{ readonly names: readonly string[] }>) => (
  <thead>
    <tr>
      {children}
      {names.map((name, i) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: a query's column names need not be unique.
        <th key={i} scope="col">
          {name}
        </th>
      ))}
    </tr>
  </thead>
);
