/** Glossary entries for the terms that the incidents use. */
import { citeUserGuide, type GlossaryEntry } from './entry.ts';

export const OPERATIONS_TERMS = {
  'connection pool': {
    term: 'Connection pool',
    definition:
      'A set of open database connections that an application reuses for its requests. Each connection stays with the instance that it first reached, even after DNS points elsewhere.',
    source: { label: 'HikariCP', url: 'https://github.com/brettwooldridge/HikariCP' },
    demoLink: '#q=read-only',
  },
  'reader endpoint': {
    term: 'Reader endpoint',
    definition:
      'The DNS name that leads to one of the read replicas. It balances connections, not queries, so every query on a connection goes to the same replica.',
    source: citeUserGuide('Endpoints', 'Aurora.Overview.Endpoints'),
    demoLink: '#q=one-reader',
  },
  TTL: {
    term: 'Time to live',
    acronym: 'TTL',
    definition:
      'The time to live (TTL) is how long a resolver may cache a DNS answer, which is 5 seconds for Aurora’s endpoints. It affects only new connections, and some runtimes cache the answer for longer.',
    source: {
      label: 'AWS Knowledge Center',
      url: 'https://repost.aws/knowledge-center/aurora-mysql-db-cluser-read-only-error',
    },
    demoLink: '#q=read-only',
  },
  'history list': {
    term: 'History list',
    definition:
      'The undo logs of committed transactions that have not been purged yet. A long read on any instance, even a replica, holds back purge for the whole cluster, so the list grows and queries slow down.',
    source: citeUserGuide('History list length', 'proactive-insights.history-list'),
    demoLink: '#q=history-list',
  },
  'idempotency key': {
    term: 'Idempotency key',
    definition:
      'A unique value that the application chooses once per request and stores with the row. If a retry conflicts on this key, the first attempt has committed, so nothing is written twice.',
    source: { label: 'Vitess', url: 'https://github.com/vitessio/vitess/issues/2085' },
    demoLink: '#q=duplicate',
  },
} as const satisfies Readonly<Record<string, GlossaryEntry>>;
