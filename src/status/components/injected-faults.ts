/** The faults that ALTER SYSTEM SIMULATE can inject. */
export const INJECTED_FAULT_LABELS = {
  'replica-failure': 'a replica failure',
  'disk-failure': 'a disk failure',
  'disk-congestion': 'disk congestion',
} as const;
