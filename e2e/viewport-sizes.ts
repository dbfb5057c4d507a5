/** The usual sizes. They are browser windows, which are lower than their screens. */
export const DESKTOP = { width: 1_920, height: 911 };
export const LAPTOP = { width: 1_536, height: 695 };
export const PHONE = { width: 393, height: 659 };

/** Viewport sizes, from a laptop to the smallest phone, at which every control must be reachable. */
export const VIEWPORT_SIZES = [
  [LAPTOP.width, LAPTOP.height],
  [1024, 768],
  [720, 450],
  [PHONE.width, PHONE.height],
  [320, 568],
] as const;
