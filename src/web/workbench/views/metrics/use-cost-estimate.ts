import { useState } from 'react';
import { type CostEstimate, createCostEstimator } from '../../../../app/selectors/cost-estimate.ts';
import { useAppState, usePage } from '../../../kit/hooks/page.ts';

/**
 * Returns the cost estimate for the run up to the current position. It is updated on each render.
 */
export function useCostEstimate(): CostEstimate {
  const { player } = usePage();
  const priceOverrides = useAppState((state) => state.settings.prices);
  const [estimateCost] = useState(createCostEstimator);
  return estimateCost(player, priceOverrides);
}
