import type { ApplicationView } from '../../../../sim/aurora/view/application-view.ts';
import { formatShortDuration } from '../../../../text/time.ts';
import type { EntityDetails, FactTable } from './fact.ts';
import { countFact } from './fact.ts';

const dnsTable = ({ dns }: ApplicationView): FactTable => ({
  caption: 'DNS records',
  columns: ['Endpoint', 'Leads to', 'Cached'],
  rows: dns.map((each) => [each.endpoint, each.instances.join(', '), each.cached ?? '–']),
});

export function applicationDetails(application: ApplicationView): EntityDetails {
  const { connections, endedRequests, waitingRequests } = application;
  const targets = new Set(connections.flatMap(({ instance }) => instance ?? []));
  return {
    name: 'Application',
    description: `Its pooled connections lead to ${[...targets].join(', ') || 'no instance'}.`,
    keyFacts: [
      countFact('Requests succeeded', endedRequests.succeeded),
      countFact('Failed or stale', endedRequests.failed + endedRequests.stale),
      countFact('Waiting for a connection', waitingRequests),
    ],
    tables: [
      {
        caption: 'Connections',
        columns: ['Slot', 'Endpoint', 'Instance', 'State', 'Error'],
        rows: connections.map(({ endpoint, instance, state, error }, slot) => [
          `${slot + 1}`,
          endpoint,
          instance ?? '–',
          state,
          `${error ?? '–'}`,
        ]),
      },
      dnsTable(application),
    ],
  };
}

export const dnsDetails = (application: ApplicationView): EntityDetails => ({
  name: 'DNS',
  description: `DNS follows a failover after a delay, and its answers are cached for ${formatShortDuration(application.dnsTtlUs)}.`,
  tables: [dnsTable(application)],
});
