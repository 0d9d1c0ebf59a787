/** The active faults that forge, replay or alter messages, and which messages they pick. */
import type { Message } from '../../../algorithms/environment.ts';
import type { NodeId } from '../../kernel/observation.ts';
import type { LinkImpairment, MessageAttack } from '../control.ts';
import { isWantedKind, type LinkTouch, noteTouch } from '../link-touch.ts';

interface ActiveAttack {
  readonly attack: MessageAttack;
  readonly from: ReadonlySet<NodeId>;
  readonly to: ReadonlySet<NodeId>;
  /** By link: the messages so far that the attack applies to. */
  readonly seen: Map<string, number>;
  readonly touch: LinkTouch | undefined;
}

export interface FalseMessage {
  readonly attack: MessageAttack;
  readonly message: Message;
}

export class MessageAttacks {
  readonly active = new Set<ActiveAttack>();

  /** Returns the undo. */
  add({ from, to, touch }: LinkImpairment, attack: MessageAttack): () => void {
    const added: ActiveAttack = { attack, from: new Set(from), to: new Set(to), seen: new Map(), touch };
    this.active.add(added);
    return () => void this.active.delete(added);
  }

  /** To be asked once for each message that is sent. */
  falseMessages(from: NodeId, to: NodeId, original: Message): FalseMessage[] {
    const found: FalseMessage[] = [];
    for (const { attack, from: senders, to: receivers, seen, touch } of this.active) {
      if (from === to || !senders.has(from) || !receivers.has(to)) continue;
      if (!isWantedKind(attack.kind, original.kind, touch)) continue;
      const link = `${from} ${to}`;
      const before = seen.get(link) ?? 0;
      if (before >= attack.count && touch !== undefined) touch.spared++;
      const message = before < attack.count ? attack.derive(original) : undefined;
      if (message === undefined) continue;
      seen.set(link, before + 1);
      noteTouch(touch);
      found.push({ attack, message });
    }
    return found;
  }
}
