import { useState } from 'react';
import { type CostEstimate, createCostEstimator } from '../../../../app/selectors/cost-estimate.ts';
import { useAppState, usePage } from '../../hooks/page.ts';

/** The bill of the run up to the present moment, whenever the charts are made. */
export function useCostEstimate(): CostEstimate {
  const { player } = usePage();
  const priceOverrides = useAppState((state) => state.settings.prices);
  const [estimateCost] = useState(createCostEstimator);
  return estimateCost(player, priceOverrides);
}
