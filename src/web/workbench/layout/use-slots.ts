import { useContext, useLayoutEffect, useState } from 'react';
import { createElement } from '../../../graphics/host/dom.ts';
import { SandboxPageContext } from '../../questions/sandbox-context.ts';
import styles from './tools.module.css';

/** Where the tools enter the first screen. The order of its elements is also the keyboard's. */
const PLACES = {
  header: ['afterend', '#header > :has(h1)'],
  view: ['afterbegin', '#stage'],
  scenario: ['afterbegin', '[data-frame=caption]'],
  panel: ['afterend', '#stage'],
  strip: ['beforeend', '[data-frame=below]'],
} as const;

type Slots = Readonly<Record<keyof typeof PLACES, HTMLElement>>;

/** Adds an element for each of the tools' portals to the first screen. Null until they are in place. */
export function useSlots(): Slots | null {
  const { root } = useContext(SandboxPageContext)();
  const [slots, setSlots] = useState<Slots | null>(null);
  useLayoutEffect(() => {
    const entries = Object.entries(PLACES).map(([name, [position, selector]]) => {
      const slot: HTMLElement = createElement('div', styles['slot']);
      // An embed's header has no logo, and gets no tools.
      root.querySelector(selector)?.insertAdjacentElement(position, slot);
      return [name, slot] as const;
    });
    setSlots(Object.fromEntries(entries) as Slots);
    return () => {
      for (const [, slot] of entries) slot.remove();
    };
  }, [root]);
  return slots;
}
