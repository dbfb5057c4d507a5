/** Lists the columns that a part of a statement's syntax tree names. */
export const columnsIn = (node: unknown): readonly string[] =>
  Object.entries(typeof node === 'object' ? (node ?? {}) : {}).flatMap(([field, child]) =>
    typeof child === 'string' && ['column', 'of', 'by'].includes(field) ? child : columnsIn(child),
  );
