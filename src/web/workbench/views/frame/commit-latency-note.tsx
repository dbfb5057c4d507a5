import { PanelNote } from './panel.tsx';

export const CommitLatencyNote = () => (
  <PanelNote>
    Latency is the writer’s wait for a commit to become durable. A client’s “committed in” time adds
    the statement and its round trip.
  </PanelNote>
);
