import { useCallback } from 'react';

/** Shows an element that was built without React, because the sandbox uses it too. */
export function Mounted({ element }: { readonly element: HTMLElement }) {
  const mount = useCallback(
    (slot: HTMLElement | null) => slot?.replaceChildren(element),
    [element],
  );
  return <div ref={mount} style={{ display: 'contents' }} />;
}
