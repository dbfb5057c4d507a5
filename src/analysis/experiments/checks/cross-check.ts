/** What the simulation answers beside a calculation that shares no code with it. */
export interface CrossCheck {
  /** `none` where nothing can be calculated, or too little was simulated to compare. */
  readonly verdict: 'agrees' | 'differs' | 'none';
  /** What was calculated, and how near the two are. */
  readonly says: string;
}
