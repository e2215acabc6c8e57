//! The numbers, words and signs of a line.

use language::tr;

use super::LogsError;

/// What a token means.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Kind {
    Number,
    Sign(char),
    Open,
    Close,
    Server,
    Servers,
    Leader,
    Follower,
    /// A state of a server that changes no answer.
    Status,
    Term,
    CurrentTerm,
    Index,
    Log,
    Command,
    Empty,
    Unknown,
    /// A variable of Raft other than the log and the term.
    Variable,
    /// A word that begins a title.
    Title,
    /// A word that only makes a sentence.
    Filler,
    /// Any other word.
    Word,
}

/// The first match counts, so a phrase comes before the words that it begins with.
const VOCABULARY: [(Kind, &str); 17] = [
    (Kind::Servers, "servers,nodes,peers,replicas,machines,cluster size,台服务器,个服务器,个节点"),
    (Kind::Server, "server,node,peer,replica,machine,host,member,process,srv,name,id,服务器,节点,副本"),
    (Kind::Leader, "leader,领导者,领导人,主节点"),
    (Kind::Follower, "follower,candidate,跟随者,追随者,从节点,候选人,候选者"),
    (Kind::Status, "crashed,down,offline,alive,partitioned,崩溃,宕机"),
    (Kind::CurrentTerm, "current term,current terms,current_term,currentterm,curterm,当前任期"),
    (Kind::Term, "term,epoch,任期号,任期"),
    (
        Kind::Index,
        "log index,logindex,index,indexes,indices,idx,slot,position,pos,entry,日志索引,索引,下标,序号,位置",
    ),
    (Kind::Log, "log,logs,terms,entries,日志,条目"),
    (Kind::Command, "command,commands,cmd,命令"),
    (Kind::Empty, "empty,no entries,none,nil,null,nan,nothing,空,无"),
    (Kind::Unknown, "unknown,未知"),
    (
        Kind::Variable,
        "commit index,commitindex,commit,committed,nextindex,next,matchindex,match,votedfor,voted,votes,lastapplied,applied,\
         lastlogindex,lastlogterm,lastindex,lastterm,last,length,len,size,total,majority,quorum,snapshot,role,state,status,角色,已提交,提交",
    ),
    (
        Kind::Title,
        "question,problem,exercise,figure,fig,table,example,case,scenario,part,step,task,quiz,exam,homework,hw,lab,lecture,\
         week,slide,page,points,answer,note,notes,remarks,comment,time,备注,问题,题目,习题,练习,第,图",
    ),
    (Kind::Filler, "for,of,in,at,is,has,have,with,the,let,const,var,的,是,为"),
    (Kind::Sign('+'), "and,和,与"),
    (Kind::Sign('~'), "to,through,到,至"),
];

#[derive(Clone, Copy, Debug)]
pub(super) struct Token<'a> {
    pub(super) kind: Kind,
    pub(super) text: &'a str,
    pub(super) line: usize,
    pub(super) column: usize,
    /// The number of spaces before it.
    pub(super) gap: usize,
}

impl<'a> Token<'a> {
    /// Its number. One that is too large is beyond all limits, and still safe to count on from.
    pub(super) fn value(&self) -> u64 {
        self.text.parse().unwrap_or(u16::MAX).into()
    }

    pub(super) fn is(&self, text: &str) -> bool {
        self.text.eq_ignore_ascii_case(text)
    }

    pub(super) fn is_letter(&self) -> bool {
        self.kind == Kind::Word && self.text.len() == 1
    }

    /// Whether it can count the items of a list, as in `(b)` or `ii)`.
    pub(super) fn is_item(&self) -> bool {
        self.is_letter() || ["ii", "iii", "iv", "vi", "vii"].iter().any(|numeral| self.is(numeral))
    }

    pub(super) fn is_word(&self) -> bool {
        self.text.starts_with(char::is_alphabetic)
    }

    /// A token that the layout implies at this place.
    pub(super) fn implied(&self, kind: Kind) -> Token<'a> {
        Token { kind, text: "", gap: 1, ..*self }
    }

    pub(super) fn error(&self, message: String) -> LogsError {
        LogsError { line: Some(self.line), message }
    }
}

pub(super) fn tokens(line: usize, text: &str) -> Vec<Token<'_>> {
    let (mut all, mut rest, mut column) = (Vec::<Token<'_>>::new(), text, 0);
    loop {
        let gap = rest.len() - rest.trim_start_matches(' ').len();
        rest = &rest[gap..];
        let Some(first) = rest.chars().next() else { return all };
        let run = |goes_on: &dyn Fn(char) -> bool| rest.find(|letter| !goes_on(letter)).unwrap_or(rest.len());
        let follows_word = all.last().is_some_and(Token::is_word);
        let (kind, length) = known(rest).unwrap_or_else(|| match first {
            '0'..='9' => (Kind::Number, run(&|letter| letter.is_ascii_digit())),
            '₀'..='₉' if follows_word => (Kind::Number, first.len_utf8()),
            '(' | '[' | '{' | '<' => (Kind::Open, 1),
            ')' | ']' | '}' | '>' => (Kind::Close, 1),
            '&' => (Kind::Sign('|'), 1),
            '=' => (Kind::Sign(':'), 1),
            '?' => (Kind::Unknown, 1),
            _ if first.is_alphabetic() => {
                let word = &rest[..run(&|letter| letter.is_alphabetic() && is_han(letter) == is_han(first))];
                // Chinese has no space before the noun of `共五个节点`.
                let noun = word
                    .match_indices(['个', '台'])
                    .map(|(at, _)| at)
                    .find(|at| known(&word[*at..]).is_some());
                (Kind::Word, noun.unwrap_or(word.len()))
            }
            _ => (Kind::Sign(first), first.len_utf8()),
        });
        let text = match (kind, first) {
            (Kind::Number, '₀'..='₉') => &"0123456789"[first as usize - '₀' as usize..][..1],
            _ => &rest[..length],
        };
        rest = &rest[length..];
        // An asterisk is emphasis, unless it may be a hole or a product.
        if first != '*' || rest.trim_start().starts_with(char::is_numeric) && !all.is_empty() {
            all.push(Token { kind, text, line, column: column + gap, gap });
        }
        column += gap + text.chars().count();
    }
}

fn is_han(letter: char) -> bool {
    ('一'..='鿿').contains(&letter)
}

/// The word of the vocabulary that a text begins with, and its length.
fn known(text: &str) -> Option<(Kind, usize)> {
    if !text.starts_with(char::is_alphabetic)
        || text.get(1..).is_some_and(|rest| !rest.starts_with(char::is_alphabetic))
    {
        return None;
    }
    let fits = |word: &&str| {
        text.split_at_checked(word.len()).is_some_and(|(start, rest)| {
            let goes_on =
                word.is_ascii() && rest.starts_with(|letter: char| letter.is_alphabetic() && !is_han(letter));
            start.eq_ignore_ascii_case(word) && !goes_on
        })
    };
    VOCABULARY.iter().find_map(|(kind, words)| Some((*kind, words.split(',').find(fits)?.len())))
}

pub(super) fn kinds(tokens: &[Token<'_>]) -> Vec<Kind> {
    tokens.iter().map(|token| token.kind).collect()
}

pub(super) fn count(tokens: &[Token<'_>], kind: Kind) -> usize {
    tokens.iter().filter(|token| token.kind == kind).count()
}

pub(super) fn has(tokens: &[Token<'_>], kind: Kind) -> bool {
    0 < count(tokens, kind)
}

/// The tokens as they were written, shortened for a message.
pub(super) fn quote(tokens: &[Token<'_>]) -> String {
    let text: String =
        tokens.iter().flat_map(|token| [if token.gap == 0 { "" } else { " " }, token.text]).collect();
    let text = text.trim();
    text.char_indices().nth(40).map_or(text.to_owned(), |(end, _)| format!("{}…", &text[..end]))
}

pub(super) fn no_term(tokens: &[Token<'_>]) -> LogsError {
    let word = quote(tokens);
    tokens[0].error(tr!("“{word}” isn't a term. Write only the term of each entry, and put # before any comment: S1: 1 1 2 # comment"))
}

pub(super) fn no_log(tokens: &[Token<'_>]) -> LogsError {
    tokens[0].error(tr!(
        "We can't tell whether “{}” is a log. If it is a comment, put # before it. Otherwise, write it like this: S1: \
         1 1 2",
        quote(tokens)
    ))
}

/// The remark about words that change no answer.
pub(super) fn ignored(tokens: &[Token<'_>]) -> String {
    tr!("“{}” on line {} is ignored.", quote(tokens), tokens[0].line)
}
