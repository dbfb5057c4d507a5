import type { LinkUiSettings } from '../../scenario/links/payload.ts';

/** Returns the request that a link's stepper follows, or null if the link has no stepper. */
export const stepFromLink = ({ step }: LinkUiSettings): string | null =>
  typeof step === 'string' ? step : null;

/** Replaces or removes the `step` setting of a link. */
export const withStep = (
  { step: _, ...ui }: LinkUiSettings,
  step: string | null,
): LinkUiSettings => (step === null ? ui : { ...ui, step });
