import { areSameInputs } from './same-items.ts';

/** Creates a function that returns its previous result for as long as `inputs` stay identical. */
export function createMemo<T>() {
  let last: { readonly inputs: readonly unknown[]; readonly value: T } | undefined;
  return (inputs: readonly unknown[], compute: (previous?: T) => T): T => {
    if (!last || !areSameInputs(last.inputs, inputs))
      last = { inputs, value: compute(last?.value) };
    return last.value;
  };
}
