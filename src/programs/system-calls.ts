/**
 * The interface between a simulated process (the *guest*, which runs in a `node:vm` context of its own) and the simulator (the *host*).
 *
 * All calls are synchronous. Promises never cross the interface, because each context has its own microtask queue. The host calls a
 * guest's callback as an event of its own: next ticks, microtasks and immediates run before the next event.
 */

export type OutputStream = 'stdout' | 'stderr';

export interface SystemCalls {
  readonly hostname: string;
  /** The entry file in the simulated file system. */
  readonly entry: string;
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly pid: number;
  readonly owner: object | undefined;
  /** If present, it encloses the first use of each module and lazy global. */
  loading?<Loaded>(load: () => Loaded): Loaded;
  /** Microseconds on the machine's monotonic clock. */
  now(): number;
  /** Milliseconds since 1970 on the machine's wall clock. */
  wallClock(): number;
  /** Uniform in [0, 1). */
  random(): number;
  /** Returns an id for `clearTimer`, which is valid until the timer fires or is cleared. `source`: the program's own callback. */
  setTimer(micros: number, callback: () => void, source?: { readonly name: string }): number;
  clearTimer(id: number): void;
  write(stream: OutputStream, text: string): void;
  /** These three end the process. The caller must then unwind its stack. */
  exit(code: number): void;
  fail(reason: 'uncaught-exception' | 'unhandled-rejection', error: unknown): void;
  /** `importer`: absent if only the stack can tell. */
  refuse(what: string, importer?: string): void;
  /** The frames of a stack trace that lie in the program, with positions in its source files. */
  mapFrames(frames: readonly string[]): string;
  /** A module of the real Node. The guest uses only synchronous functions that do no I/O. */
  builtin(name: string): unknown;
  /** The public members of an object of the real Node. */
  membersOf(real: object): ReadonlyMap<string, NodeMember>;
  /** Visits those that `own` lacks. */
  forEachMissing(own: object, real: object, visit: (key: string, kind: NodeMember) => void): void;
  /** Whether the real Node has this global. Does not load it. */
  hasGlobal(name: string): boolean;
  /** A global of the real Node, for comparing members. */
  realGlobal(name: string): unknown;
  /** A file of the program's packages, by its absolute path. The guest must not change it. */
  packageFile(path: string): PackageFile | undefined;
  followPromises(hooks: PromiseHooks): void;
  /** Globals that the guest shares with the host, such as `URL` and the typed arrays. */
  readonly shared: Readonly<Record<string, unknown>>;
  /** The host's error classes, by name. Shared functions throw them. */
  readonly errors: Readonly<Record<string, ErrorConstructor>>;
  /** Absent: the process has no network. */
  readonly sockets: SocketCalls | undefined;
  /** Absent: the process has no disk. */
  readonly files: FileCalls | undefined;
}

/** `constant`: the same on every machine, so a guest may copy it. `value`: anything else that is not a function. */
export type NodeMember = 'function' | 'constant' | 'value';

/** The bytes of a file, or the names in a directory. */
export type PackageFile = Uint8Array | readonly string[];

/** `before` and `after` enclose the continuation that settles `promise`. */
export interface PromiseHooks {
  created(promise: object): void;
  before(promise: object): void;
  after(): void;
}

/** What the host calls in a guest. None of these functions throws. */
export interface GuestControl {
  /** Runs a callback and the next ticks that it schedules. */
  run<A, B>(callback: (a: A, b: B) => void, a: A, b: B): void;
  /** Returns whether there were any. */
  runTicks(): boolean;
  /** The number of immediates that are waiting. */
  immediates(): number;
  runImmediate(): void;
  /** Whether a timer, socket or request keeps the process alive. */
  isAlive(): boolean;
  /** Forgets the last process, so that the context can run another. */
  reset(): void;
  /** The next six are callbacks for `run`. */
  main(program: (require: unknown, modules: unknown) => Promise<void>): void;
  rejected(reason: unknown, promise: unknown): void;
  /** A promise that `rejected` has reported has got a handler. */
  handledLate(promise: unknown): void;
  /** The event loop is empty: emits `beforeExit`, and exits if it stays empty. */
  drained(isFinal: boolean): void;
  signal(name: string): void;
  /** Text for standard input; null closes it. */
  input(text: string | null): void;
}

/** What a system call throws. The guest turns it into an error like Node's. */
export interface SystemFailure {
  readonly errorCode: string;
}

export interface SocketAddress {
  readonly address: string;
  readonly port: number;
}

/** The guest's end of a TCP connection. */
export interface ConnectionEvents {
  connected(): void;
  data(chunk: Uint8Array): void;
  /** The peer has closed its sending side. */
  end(): void;
  /** The connection is gone. */
  error(code: string): void;
}

export interface TcpConnection {
  readonly local: SocketAddress;
  readonly remote: SocketAddress;
  /** Set by the guest before the current event ends. */
  events: ConnectionEvents | undefined;
  write(chunk: Uint8Array): void;
  /** Closes the sending side. */
  shutdown(): void;
  close(): void;
  reset(): void;
}

export interface BoundPort extends SocketAddress {
  close(): void;
}

export interface UdpPort extends BoundPort {
  send(to: SocketAddress, data: Uint8Array): void;
}

export interface SocketCalls {
  readonly address: string;
  /** The IPv4 addresses of a host name; none if it is unknown. */
  resolve(name: string): readonly string[];
  /** Port 0 picks a free port. */
  listen(at: SocketAddress, accept: (connection: TcpConnection) => void): BoundPort;
  connect(to: SocketAddress): TcpConnection;
  bind(at: SocketAddress, receive: (data: Uint8Array, from: SocketAddress) => void): UdpPort;
}

export interface OpenMode {
  readonly read: boolean;
  readonly write: boolean;
  readonly create: boolean;
  readonly exclusive: boolean;
  readonly truncate: boolean;
  readonly append: boolean;
}

export interface FileStatus {
  readonly inode: number;
  readonly isDirectory: boolean;
  readonly size: number;
  /** Wall clock, in milliseconds. */
  readonly modified: number;
}

/** Paths are absolute and normalized. A position of -1 means the descriptor's own. */
export interface FileCalls {
  open(path: string, mode: OpenMode): number;
  close(fd: number): void;
  read(fd: number, into: Uint8Array, position: number): number;
  write(fd: number, data: Uint8Array, position: number): void;
  truncate(fd: number, size: number): void;
  status(file: string | number): FileStatus;
  list(path: string): readonly string[];
  makeDirectory(path: string): void;
  removeDirectory(path: string): void;
  unlink(path: string): void;
  rename(from: string, to: string): void;
  /** Asks for the file or directory to be made durable by the next `commit`. */
  markForSync(fd: number): void;
  /** Without a callback the process blocks: its output and its events wait until the disk has answered. */
  commit(done?: (errorCode: string | undefined) => void): void;
}
