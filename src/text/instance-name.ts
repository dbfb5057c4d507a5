/**
 * Names an instance by its role and its ID. An ID gives the role that the instance began with, so after
 * a failover it goes in parentheses: “replica R1”, but “writer (R1)” and “replica (W)”.
 */
export const nameInRole = (role: string, id: string): string =>
  /replica$/i.test(role) === id.startsWith('R') ? `${role} ${id}` : `${role} (${id})`;
