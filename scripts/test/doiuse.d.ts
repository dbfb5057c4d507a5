/** doiuse has types, but its `exports` map hides them. */
declare module 'doiuse/lib/DoIUse.js' {
  const DoIUse: typeof import('../../node_modules/doiuse/types/lib/DoIUse.js').default;
  export = DoIUse;
}
