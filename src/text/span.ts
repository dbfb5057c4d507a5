const round = (value: number): string => value.toFixed(value < 9.95 ? 1 : 0);

/** Formats a commit's time or an outage: `0.8 ms`, `131 ms`, `7.0 s`, `2 min 5 s`. A unit never wraps. */
export function formatSpan(us: number): string {
  if (us < 50) return `${Math.round(us)}\u00a0µs`;
  if (us < 999_500) return `${round(us / 1e3)}\u00a0ms`;
  if (us < 119_500_000) return `${round(us / 1e6)}\u00a0s`;
  const seconds = Math.round(us / 1e6);
  const rest = seconds % 60;
  return `${Math.floor(seconds / 60)}\u00a0min${rest === 0 ? '' : ` ${rest}\u00a0s`}`;
}
