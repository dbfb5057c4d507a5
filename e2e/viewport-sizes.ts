/** Viewport sizes, from desktop to the smallest phone, at which every control must be reachable. */
export const VIEWPORT_SIZES = [
  [1440, 900],
  [1024, 768],
  [720, 450],
  [390, 844],
  [320, 568],
] as const;
