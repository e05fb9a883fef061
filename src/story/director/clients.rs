//! Performs requests. Each has a client of its own, which retries only if a line says so.

use std::mem::take;

use raftarium_sentence::{Text, ToText, sentence};

use super::messages::replica_at;
use super::{Director, Outcome};
use crate::figure::assignment;
use crate::figure::labels::entries;
use crate::flaw::Flaw;
use crate::kv::{Answer, ClientId, Operation};
use crate::raft::ReplicaId;
use crate::sim::action::Action;
use crate::sim::scenario::ReadMode;
use crate::sim::view::{BodyView, ClientBodyView, Endpoint, EntryView, MessageView};
use crate::story::MessageFate;
use crate::story::grammar::Claim;

/// The earlier clients stay free for a reader who takes over.
const FIRST_CLIENT: usize = 4;
/// The number of clients that a world allows, without those.
pub(super) const REQUESTS_MAX: u16 = 998;
/// The number of waiting requests that a step explains.
const EXPLAINED_MAX: usize = 3;

pub(super) struct Request {
    operation: Operation,
    label: String,
    /// The replica that was asked last.
    at: ReplicaId,
    /// The index of the entry that the replica appended for it, or 0.
    index: u64,
    reply: MessageFate,
    state: State,
}

#[derive(PartialEq, Eq)]
enum State {
    /// The request only fills a log, and its client is not shown.
    Unseen,
    Waiting,
    /// No answer will come, unless the client retries.
    Failed,
    /// The replica has turned the request away, with this sentence.
    Refused(Text),
    Answered(Answer),
}

impl Request {
    pub(super) fn is_answered(&self) -> bool {
        matches!(self.state, State::Answered(_))
    }

    fn is_read(&self) -> bool {
        matches!(self.operation, Operation::Get { .. }) && self.state != State::Unseen
    }
}

impl Director<'_> {
    pub(super) fn request(
        &mut self,
        at: ReplicaId,
        operation: &Operation,
        reply: MessageFate,
    ) -> Outcome {
        self.running(at)?;
        let label = label(operation);
        let sentence = sentence!(client_sends, command = label, name = self.name(at));
        let message = self.add_client(Request {
            operation: operation.clone(),
            label,
            at,
            index: 0,
            reply,
            state: State::Waiting,
        })?;
        self.narrate(sentence);
        self.deliver_request(self.requests.len() - 1, &message, sentence!(label_request))
    }

    pub(super) fn append(
        &mut self,
        leader: ReplicaId,
        count: u64,
        command: Option<&str>,
    ) -> Outcome {
        let last = self.leading(leader)?.log().last_index().0;
        if let Some(to) = self.successor(leader) {
            return Err(sentence!(
                is_handing_over,
                name = self.name(leader),
                other = self.name(to)
            ));
        }
        if count > 0 {
            self.narrate(sentence!(
                appends,
                name = self.name(leader),
                entries = entries(last + 1, last + count)
            ));
            self.remark(
                leader,
                sentence!(label_appends, entries = entries(last + 1, last + count)),
            );
        }
        for index in last + 1..=last + count {
            let label = command.unwrap_or_default().to_owned();
            // An entry without an assignment becomes a read through the log, which changes no store.
            let operation = assignment(&label).unwrap_or(Operation::Get { key: "x".into() });
            let request = Request {
                operation,
                label,
                at: leader,
                index,
                reply: MessageFate::Lost,
                state: State::Unseen,
            };
            let message = self.add_client(request)?.id;
            self.act(Action::Deliver { message })?;
        }
        Ok(())
    }

    /// Repeats the latest request that has no answer, or the latest one with this operation.
    pub(super) fn retry(
        &mut self,
        at: ReplicaId,
        operation: Option<&Operation>,
        reply: MessageFate,
    ) -> Outcome {
        self.running(at)?;
        let is_meant = |request: &Request| {
            matches!(
                request.state,
                State::Waiting | State::Failed | State::Refused(_)
            ) && operation.is_none_or(|wanted| *wanted == request.operation)
        };
        let number = self
            .requests
            .iter()
            .rposition(is_meant)
            .ok_or_else(|| sentence!(nothing_to_retry))?;
        let request = &mut self.requests[number];
        (request.at, request.reply, request.state) = (at, reply, State::Waiting);
        self.narrate(sentence!(
            client_retries,
            command = self.requests[number].label,
            name = self.name(at)
        ));
        // A client that comes back tries a random replica. All tries but the wanted one are lost.
        let client = client_of(number);
        loop {
            self.act(Action::Leave { client })?;
            if let [message] = self.act(Action::Return { client })?[..]
                && replica_at(message.to) == at
            {
                return self.deliver_request(number, &message, sentence!(label_retry));
            }
        }
    }

    /// Lets the replies to clients travel, each as an event of its own.
    pub(super) fn answer_clients(&mut self) -> Outcome {
        for message in take(&mut self.waiting.answers) {
            let (Endpoint::Client(client), Some(detail)) =
                (message.to, self.world.message_detail(message.id))
            else {
                continue;
            };
            let number = number_of(client);
            let Request {
                label: command,
                at,
                reply,
                state,
                ..
            } = &self.requests[number];
            if *state != State::Waiting || replica_at(message.from) != *at {
                continue;
            }
            let (name, fate) = (self.name(*at), *reply);
            let answer = match detail.body {
                BodyView::Client(ClientBodyView::Answer { answer, .. }) => Some(answer),
                _ => None,
            };
            let (label, sentence) = match &answer {
                Some(Answer::Value { value: Some(value) }) => (
                    value.to_text(),
                    sentence!(answers_value, name, command, value),
                ),
                Some(Answer::Value { value: None }) => (
                    sentence!(label_nothing),
                    sentence!(answers_nothing, name, command),
                ),
                Some(_) => (sentence!(label_ok), sentence!(answers_saved, name, command)),
                None => (
                    if self.leads(*at) {
                        sentence!(label_refused)
                    } else {
                        sentence!(label_not_leader)
                    },
                    self.turned_away(&self.requests[number]),
                ),
            };
            self.show_as(&message, command.to_text(), label, fate);
            self.narrate(sentence.clone());
            self.requests[number].state = if answer.is_some() {
                State::Failed
            } else {
                State::Refused(sentence)
            };
            // A redirect is only shown, because the simulator's client would follow it.
            if fate == MessageFate::Lost {
                self.narrate(sentence!(answer_lost));
            } else if let Some(answer) = answer {
                self.requests[number].state = State::Answered(answer);
                self.act(Action::Deliver {
                    message: message.id,
                })?;
            }
            self.end_event();
        }
        self.end_event();
        Ok(())
    }

    /// Ends the requests that wait at a replica that crashes.
    pub(super) fn abandon_requests(&mut self, id: ReplicaId) {
        for request in self
            .requests
            .iter_mut()
            .filter(|request| request.at == id && request.state == State::Waiting)
        {
            request.state = State::Failed;
            self.event
                .sentences
                .push(sentence!(gets_no_answer, command = request.label));
        }
    }

    pub(super) fn has_waiting_read(&self, id: ReplicaId) -> bool {
        self.requests
            .iter()
            .any(|request| request.at == id && request.state == State::Waiting && request.is_read())
    }

    /// Names the request that waits, or counts them.
    pub(super) fn waiting_label(&self) -> Text {
        let mut waiting = self
            .requests
            .iter()
            .filter(|request| request.state == State::Waiting);
        match (waiting.next(), waiting.count()) {
            (None, _) => Text::default(),
            (Some(request), 0) => sentence!(label_waits, command = request.label),
            (Some(_), others) => sentence!(label_requests_wait, count = others + 1),
        }
    }

    pub(super) fn waiting_requests(&self) -> Vec<Text> {
        let waiting: Vec<&Request> = self
            .requests
            .iter()
            .filter(|request| request.state == State::Waiting)
            .collect();
        let earlier = waiting.len().saturating_sub(EXPLAINED_MAX);
        let reasons = waiting[earlier..]
            .iter()
            .map(|request| self.why_waiting(request));
        reasons
            .chain((earlier > 0).then(|| sentence!(requests_wait, count = waiting.len())))
            .collect()
    }

    /// Checks a claim about the latest read, and describes that read.
    pub(super) fn check_read(&self, claim: &Claim) -> (bool, Text) {
        let Some(read) = self.latest_read() else {
            return (false, sentence!(no_read));
        };
        let (name, command) = (self.name(read.at), &read.label);
        match &read.state {
            State::Answered(Answer::Value { value }) => (
                matches!(claim, Claim::ReadReturns(claimed) if claimed == value),
                match value {
                    Some(value) => sentence!(answers_value, name, command, value),
                    None => sentence!(answers_nothing, name, command),
                },
            ),
            State::Waiting => (matches!(claim, Claim::ReadWaits), self.why_waiting(read)),
            State::Refused(reason) => (matches!(claim, Claim::ReadRefused), reason.clone()),
            _ => (false, sentence!(gets_no_answer, command)),
        }
    }

    fn latest_read(&self) -> Option<&Request> {
        self.requests.iter().rfind(|request| request.is_read())
    }

    /// Returns a key of another request that differs from the latest read's only in its letter case.
    pub(super) fn misspelt_key(&self) -> Option<&str> {
        let read = self.latest_read()?.operation.key();
        let shown = self
            .requests
            .iter()
            .filter(|request| request.state != State::Unseen);
        shown
            .map(|request| request.operation.key())
            .find(|key| *key != read && key.eq_ignore_ascii_case(read))
    }

    pub(super) fn was_requested(&self, operation: &Operation) -> bool {
        self.requests
            .iter()
            .any(|request| request.operation == *operation)
    }

    pub(super) fn has_put_before(&self, index: u64) -> bool {
        self.requests
            .iter()
            .any(|request| request.state != State::Unseen && (1..index).contains(&request.index))
    }

    /// Returns an entry's command as the author wrote it, or the label of its configuration.
    pub(super) fn command_of(&self, entry: &EntryView) -> Text {
        if let Some(command) = &entry.command {
            return self.command_by(command.client).to_text();
        }
        let known = self.configuration_labels.iter().rfind(|(at, _)| {
            entry.membership.is_some() && (at.term, at.index) == (entry.term, entry.index)
        });
        known.map_or_else(|| sentence!(label_no_op), |(_, label)| label.clone())
    }

    pub(super) fn command_by(&self, client: ClientId) -> &str {
        &self.requests[number_of(client)].label
    }

    fn add_client(&mut self, request: Request) -> Outcome<MessageView> {
        if self.requests.len() >= REQUESTS_MAX.into() {
            return Err(sentence!(too_many_requests, count = REQUESTS_MAX));
        }
        let client = client_of(self.requests.len());
        let operation = request.operation.clone();
        let fills_log = matches!(operation, Operation::Get { .. }) && !request.is_read();
        let reads = fills_log.then_some(ReadMode::Log {});
        self.act(Action::Mislead {
            client,
            replica: request.at.into(),
        })?;
        self.requests.push(request);
        Ok(self.act(Action::Request {
            client: Some(client),
            operation,
            reads,
        })?[0])
    }

    fn deliver_request(&mut self, number: usize, message: &MessageView, title: Text) -> Outcome {
        let at = replica_at(message.to);
        let (index, sentences) = (
            self.running(at)?.log().last_index().0 + 1,
            self.event.sentences.len(),
        );
        self.show_as(
            message,
            title,
            self.requests[number].label.to_text(),
            MessageFate::Arrives,
        );
        self.act(Action::Deliver {
            message: message.id,
        })?;
        if self.running(at)?.log().last_index().0 == index {
            self.requests[number].index = index;
            let sentence = sentence!(
                appends,
                name = self.name(at),
                entries = entries(index, index)
            );
            self.event.sentences.insert(sentences, sentence);
        } else if !self.leads(at) {
            self.requests[number].index = 0;
        } else if !self.requests[number].is_read() && self.successor(at).is_none() {
            self.narrate(sentence!(already_appended, name = self.name(at)));
        }
        Ok(())
    }

    fn turned_away(&self, request: &Request) -> Text {
        let (name, command) = (self.name(request.at), &request.label);
        if let Some(to) = self.successor(request.at) {
            return sentence!(is_handing_over, name, other = self.name(to));
        }
        match self.trusted_leader(request.at) {
            _ if request.index > 0 => sentence!(no_longer_leads, name, command),
            Some(leader) => sentence!(redirects, name, command, other = self.name(leader)),
            None => sentence!(turns_away, name, command),
        }
    }

    fn why_waiting(&self, request: &Request) -> Text {
        let Request {
            label: command,
            at,
            index,
            ..
        } = request;
        let name = self.name(*at);
        if request.is_read() {
            let is_hasty = self
                .running(*at)
                .is_ok_and(|leader| leader.flaws().has(Flaw::ReadsTooEarly));
            return if is_hasty || self.has_own_commit(*at) {
                sentence!(waits_for_round, command, name)
            } else {
                sentence!(waits_for_own_commit, command, name)
            };
        }
        let tally = self.copies(*at, *index);
        if tally.is_enough() {
            return sentence!(waits_for_commit, command, name);
        }
        let (count, majority) = (tally.count, tally.majority);
        tally.explained(sentence!(waits_for_copies, command, name, count, majority))
    }
}

pub(super) fn client_of(number: usize) -> ClientId {
    ClientId(u16::try_from(FIRST_CLIENT + number).expect("requests are limited"))
}

pub(super) fn label(operation: &Operation) -> String {
    match operation {
        Operation::Put { key, value } => format!("{key}={value}"),
        read => format!("get {}", read.key()),
    }
}

fn number_of(client: ClientId) -> usize {
    usize::from(client.0) - FIRST_CLIENT
}
