import { useState } from 'react';
import { type CostEstimate, createCostEstimator } from '../../../../app/reading/known-bill.ts';
import { useApp, usePage } from '../../hooks/page.ts';

/** The bill of the run up to the present moment, whenever the charts are made. */
export function useBill(): CostEstimate {
  const { player } = usePage();
  const typed = useApp((state) => state.settings.prices);
  const [billOf] = useState(createCostEstimator);
  return billOf(player, typed);
}
