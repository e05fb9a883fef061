//! Decides whether a replica rejected the entries that it was sent, so that they do not count as a copy.

use super::{RpcKind, classify};
use crate::data::run::{Message, Run};

/// True if the receiver of these entries clearly had not accepted them by `until_us`. It has answered their sender
/// only with rejections since, or it was in a later term and has not answered at all. Unclear messages give false.
///
/// A correct leader counts a follower only after a reply that is no rejection, so this never discounts such a follower.
pub fn is_rejected(run: &Run, append: &Message, until_us: u64) -> bool {
    let read = |message: &Message| classify(&message.kind, &message.text);
    let sent = read(append);
    let (RpcKind::Append, Some(arrived_us)) = (sent.kind, append.arrived_us) else {
        return false;
    };
    let messages = &run.messages;
    let (before, after) = messages.split_at(messages.partition_point(|it| it.sent_us < arrived_us));
    let mut replies = after
        .iter()
        .filter(|message| (message.from, message.to) == (append.to, append.from))
        .map(|message| (message.sent_us, read(message)))
        .filter(|(_, rpc)| matches!(rpc.kind, RpcKind::AppendReply | RpcKind::Other));
    // The first reply counts even if it is later than `until_us`, because the sender may not have waited for it.
    let Some((_, first)) = replies.next() else {
        let mut own = before.iter().rev().filter(|it| it.from == append.to);
        let term = own.find_map(|message| read(message).term);
        return sent.term.is_some() && term > sent.term;
    };
    let mut further = replies.take_while(|&(sent_us, _)| sent_us <= until_us);
    // If no reply of the run reads as an acceptance, the field that says no may mean something else.
    let mut all = messages.iter().map(read);
    first.accepted == Some(false)
        && further.all(|(_, reply)| reply.accepted == Some(false))
        && all.any(|rpc| rpc.kind == RpcKind::AppendReply && rpc.accepted == Some(true))
}
