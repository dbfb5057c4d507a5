import { PanelNote } from './panel.tsx';

export const CommitLatencyNote = () => (
  <PanelNote>
    Latency is the writer’s wait for a commit to become durable. The Cluster view’s time is the
    client’s, which adds the statement and its round trip.
  </PanelNote>
);
