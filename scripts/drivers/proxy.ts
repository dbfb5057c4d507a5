/**
 * A loopback proxy that stands in for an Aurora endpoint. As with DNS, a connection stays with the
 * instance that the endpoint led to when it opened. All instances are backed by one MySQL server.
 */
import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';

const READ_ONLY_ERRORS = {
  1290: 'The MySQL server is running with the --read-only option so it cannot execute this statement',
  1836: 'Running in read-only mode',
} as const;

export type ReadOnlyError = keyof typeof READ_ONLY_ERRORS;

/** How an instance treats its connections. A change also applies to those that are open. */
interface Instance {
  /** The error that a demoted writer returns for each write. */
  readOnlyError?: ReadOnlyError;
  isSilent?: boolean;
  /** Resets the connection at the next COMMIT, before or after the server executes it. */
  dropsCommit?: 'request' | 'reply' | undefined;
  hasReceivedWrite?: boolean;
}

const HEADER_BYTES = 4;
const [COM_QUERY, COM_STMT_PREPARE, COM_STMT_EXECUTE] = [0x03, 0x16, 0x17];

function errorPacket(errno: ReadOnlyError): Buffer {
  const text = Buffer.from(`#HY000${READ_ONLY_ERRORS[errno]}`);
  const payload = [0xff, errno & 0xff, errno >> 8, ...text];
  return Buffer.from([payload.length, 0, 0, 1, ...payload]);
}

function onPacket(socket: Socket, handle: (packet: Buffer) => void): void {
  let pending = Buffer.alloc(0);
  socket.on('data', (chunk: Buffer) => {
    pending = Buffer.concat([pending, chunk]);
    while (pending.length >= HEADER_BYTES) {
      const length = HEADER_BYTES + pending.readUIntLE(0, 3);
      if (pending.length < length) return;
      handle(pending.subarray(0, length));
      pending = pending.subarray(length);
    }
  });
}

/** Returns a function that gives the first keyword of the statement that a packet executes. */
function createKeywordReader(): (packet: Buffer) => string | undefined {
  // The test clients prepare only writes, so statement IDs need not be tracked.
  let prepared: string | undefined;
  return (packet) => {
    // A command has sequence number 0, unlike the packets of the handshake.
    const command = packet[3] === 0 ? packet[HEADER_BYTES] : null;
    const keyword = /[A-Z]+/.exec(packet.toString('latin1', HEADER_BYTES + 1).toUpperCase())?.[0];
    if (command === COM_STMT_PREPARE) prepared = keyword;
    if (command === COM_STMT_EXECUTE) return prepared;
    return command === COM_QUERY ? keyword : undefined;
  };
}

function relay(client: Socket, server: Socket, instance: Instance): void {
  const readKeyword = createKeywordReader();
  let dropped: Instance['dropsCommit'];
  onPacket(client, (packet) => {
    if (instance.isSilent) return;
    const keyword = readKeyword(packet);
    const isWrite = keyword === 'INSERT' || keyword === 'UPDATE';
    instance.hasReceivedWrite ||= isWrite;
    if (keyword === 'COMMIT') [dropped, instance.dropsCommit] = [instance.dropsCommit, undefined];
    if (dropped === 'request') client.resetAndDestroy();
    else if (isWrite && instance.readOnlyError) client.write(errorPacket(instance.readOnlyError));
    else server.write(packet);
  });
  server.on('data', (chunk) => {
    if (dropped === 'reply') client.resetAndDestroy();
    else if (!instance.isSilent) client.write(chunk);
  });
  // A failure on either side reaches the other as a closed connection.
  for (const event of ['error', 'close']) {
    client.on(event, () => server.destroy());
    server.on(event, () => instance.isSilent || client.destroy());
  }
}

export interface Endpoint {
  readonly port: number;
  /** Where new connections lead. Assigning to it is a DNS change. */
  instance: Instance;
  resetConnections(): void;
  close(): void;
}

export async function startProxy(mysqlPort: number): Promise<Endpoint> {
  const clients = new Set<Socket>();
  const listener = createServer({ noDelay: true }, (client) => {
    clients.add(client.on('close', () => clients.delete(client)));
    relay(
      client,
      connect({ host: '127.0.0.1', port: mysqlPort, noDelay: true }),
      endpoint.instance,
    );
  });
  await once(listener.listen(0, '127.0.0.1'), 'listening');
  const endpoint: Endpoint = {
    port: (listener.address() as AddressInfo).port,
    instance: {},
    resetConnections() {
      for (const client of clients) client.resetAndDestroy();
    },
    close() {
      listener.close();
      for (const client of clients) client.destroy();
    },
  };
  return endpoint;
}
