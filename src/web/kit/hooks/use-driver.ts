import { useLayoutEffect } from 'react';
import type { Mode } from '../../../app/director/director-machine.ts';
import type { Driver } from '../../../app/director/driver.ts';
import { useSandbox } from './sandbox.ts';

/** Gives the director a screen's own stops while the screen is open. Null gives it none. */
export function useDriver(mode: Exclude<Mode, 'replaying'>, driver: Driver | null): void {
  const { director } = useSandbox().playing;
  useLayoutEffect(() => (driver ? director.cast(mode, driver) : undefined));
}
