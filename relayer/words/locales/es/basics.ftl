## Figures and times

language = Español
quoted = «{ $text }»
nothing = nada
nobody = nadie
and = { $first } y { $last }
or = { $first } o { $last }
decimal = { $whole },{ $fraction }
days = { $count ->
        [one] 1 día
       *[other] { $count } días
    }
hours = { $count ->
        [one] 1 hora
       *[other] { $count } horas
    }
minutes = { $count ->
        [one] 1 minuto
       *[other] { $count } minutos
    }
seconds = { $count ->
        [one] 1 segundo
       *[other] { $count } segundos
    }
no-time = 0 segundos
in-time = dentro de { $time }
time-ago = hace { $time }
now = ahora
end-of-time = el fin de los tiempos

## Rules

ratio-1-2 = la mitad
ratio-1-3 = un tercio
ratio-2-3 = dos tercios
ratio-1-4 = un cuarto
ratio-3-4 = tres cuartos
ratio-percent = un { $percent } %
more-than = más de { $share }
at-least = al menos { $share }
of-weight-cast = del peso emitido como sí o no
of-seats-cast = de los puestos que votan sí o no
of-all-weight = de todo el peso
of-all-seats = de todos los puestos
all-of-weight-cast = todo el peso emitido como sí o no
all-of-seats-cast = todos los puestos que votan sí o no
all-of-all-weight = todo el peso
all-of-all-seats = todos los puestos
rule-and-of = { $first } y de { $last }
rule-threshold = Se aprueba con el sí de { $yes }. Cuórum: { $quorum }, abstenciones incluidas.
rule-no-block = Se aprueba si nadie bloquea
rule-no-objection = Se aprueba si nadie objeta
rule-at-most-block = Se aprueba si hay como máximo { $count ->
        [one] un bloqueo
       *[other] { $count } bloqueos
    }
rule-at-most-objection = Se aprueba si hay como máximo { $count ->
        [one] una objeción
       *[other] { $count } objeciones
    }
rule-stand-asides = , se apartan como máximo { $count }
rule-min-yes = { $head } y con el sí de { $yes }.
rule-any-yes = { $head } y alguien dice que sí.
rule-min-seats-block = Con menos de { $count } puestos cuenta cada bloqueo.
rule-min-seats-objection = Con menos de { $count } puestos cuenta cada objeción.
rule-concerned-block = El bloqueo de un puesto que se quiere suprimir o cambiar cuenta siempre.
rule-concerned-objection = La objeción de un puesto que se quiere suprimir o cambiar cuenta siempre.
rule-all-answer = Todos los puestos deben responder.
rule-lazy = Quien calla consiente, si dice que sí un puesto distinto del que propone.
rule-min-ballots = Deben responder al menos { $count } puestos.
rule-quorum = Cuórum: { $quorum }.

## What a proposal needs

test-quorum-votes = Cuórum
test-quorum-weight = Cuórum por peso
test-quorum-seats = Cuórum por puestos
test-share-votes = Proporción de síes
test-share-weight = Proporción de síes por peso
test-share-seats = Proporción de síes por puestos
test-answers = Respuestas
test-other-yes = Consentimiento aparte del de quien propone
test-objections = Objeciones
test-concerned = Objeciones de las personas afectadas
test-stand-asides = Se apartan
test-yes = Síes
test-of-needed = { $has }; el mínimo es { $needed }
test-of-allowed = { $has }; el máximo es { $allowed }
test-share-of-cast = { $has } de los síes y noes; se requiere { $needed }
test-share-of-all = { $has } del total; se requiere { $needed }
needs-nothing = se aprueba si nadie más vota
needs-more = para aprobarse necesita el sí de { $more }, si nadie más vota
more-seats = { $count ->
        [one] 1 puesto más
       *[other] { $count } puestos más
    }
more-weight = { $count } más de peso

## Seats and ballots

standing-core = miembro de pleno derecho
standing-contributor = colaborador
standing-observer = observador
holder-keys = { $count ->
        [one] cualquiera
       *[other] { $count }
    } de { $keys }
holder-group = el grupo { $group }, que decide en { $time }
holder-contract = el contrato { $contract }
new-seat = { $name }, { $who }
new-seat-without-vote = { $name }, { $who }, sin voto
weighing = , con un peso de { $weight }
choice-yes = sí
choice-no = no
choice-abstain = abstención
choice-stand_aside = me aparto
choice-block = bloqueo
choice-consent = consentimiento
choice-object = objeción
choice-not_cast = no emitido
cast-upstream = { $ballot }, por su propia decisión n.º { $mirror }
cast-upstream-signed = { $ballot }, por su propia decisión n.º { $mirror }, con la firma de la cuenta del grupo
cast-absent = no emitido: dejó el grupo
cast-carried = { $choice }, por delegación en el puesto { $seat }
split = repartido: sí { $yes }, no { $no }, abstención { $abstain }, no emitido { $silent }
split-as = { $split }; decidió: { $word }

## Actions

from-pool = { $coins } de la bolsa del ciclo { $cycle }
do-spend = pagar { $coins } a { $to }
do-contribute = donar { $coins } al grupo { $group }
do-stake = hacer una aportación de { $coins } al grupo { $group }
do-pledge = comprometer { $coins } de la aportación al grupo { $group } para su próximo ciclo
do-take-stake = retirar { $coins } de la aportación al grupo { $group }
do-open-cycle = abrir un ciclo con todo lo comprometido en { $denom }, hasta el { $until }
do-admit-core = admitir a { $name }, { $who } como miembro de pleno derecho
do-admit-contributor = admitir a { $name }, { $who } como colaborador, sin voto
do-admit-observer = admitir a { $name }, { $who } como observador, sin voto
admit-group = el grupo { $group }, cuando se haya unido y haya prometido decidir en { $time },
do-remove = suprimir el puesto { $seat }
do-change = cambiar el puesto { $seat } en su revisión { $revision }: { $changes }
change-name = llamarlo { $name }
change-standing = darle la condición de { $standing }
change-holder = poner como titular { $holder }
do-recover = dar al puesto { $seat } la nueva cartera { $wallet } para la misma persona, que conserva su aportación, sus votos y sus cargos; se aplica tras un plazo en el que puede impugnarlo
do-uphold-recovery = resolver la recuperación impugnada del puesto { $seat }: la cartera { $wallet } recibe el puesto y todo su dinero
do-end-recovery = terminar la recuperación del puesto { $seat }: sus carteras actuales conservan el puesto y todo su dinero
stake-leaves = El puesto { $seat } tiene { $coins }, que se pagarán a { $to }. Esa dirección es de quien deja el puesto, no de un nuevo titular. Si la persona solo ha perdido una clave, es mejor recuperar el puesto.
stake-locked = El puesto { $seat } tiene { $coins } y no tiene dirección de cobro, así que ese dinero quedará bloqueado. Si la persona solo ha perdido una clave, es mejor recuperar el puesto.
pending-offer = La cartera { $wallet } puede unirse a este puesto hasta el { $at }.
pending-pay-out = A partir del { $at }, este puesto cobra en { $to }.
pending-plan = A partir del { $at }, este puesto tiene un nuevo plan de recuperación. { $plan }
plan-is = Personas de confianza: { $guardians }. Código de recuperación: { $code }.
plan-none = no hay
recovery-by-decision = una decisión del grupo
recovery-by-charter_guardians = las personas de confianza del grupo
recovery-by-own_guardians = las personas de confianza de su titular
recovery-by-code = el código de recuperación
recovery-by-all_others = todos los demás miembros
recovery-approved = El puesto { $seat } ha aprobado la cartera { $wallet } para este puesto. Con suficientes aprobaciones se inicia una recuperación.
recovery-announced = Se ha iniciado una recuperación mediante { $by }. A partir del { $at }, la cartera { $wallet } puede sustituir a todas las carteras de este puesto, salvo que una de ellas lo impugne.
recovery-contested = La recuperación hacia la cartera { $wallet }, iniciada mediante { $by }, está impugnada.
recovery-upheld = El grupo ha resuelto la recuperación. A partir del { $at }, la cartera { $wallet } puede sustituir a todas las carteras de este puesto.
change-weight = darle un peso de { $weight }
do-join = unirse al grupo { $group } y decidir en { $time } lo que este consulte
do-leave = salir del grupo { $group }
do-amend-charter = sustituir la versión { $version } de los estatutos por:
do-appoint-representative = nombrar representante a quien ocupa el puesto { $seat }, para que pueda proponer en los grupos superiores
do-apprentice = dejar que quien ocupa el puesto { $seat } aprenda el cargo { $role }
do-appoint = dar el cargo { $role } a quien ocupa el puesto { $seat }
do-release-representative = cesar al puesto { $seat } como representante
do-release = retirar el cargo { $role } a quien ocupa el puesto { $seat }
do-propose-upstream = proponer «{ $title }» en el grupo { $group }:
do-withdraw-upstream = retirar la propuesta { $proposal } presentada en el grupo { $group }
do-rescind = revocar la propuesta aprobada { $proposal }
do-upgrade = actualizar el grupo al código { $code }
do-call = llamar al contrato { $contract }: { $message }
do-call-with = llamar al contrato { $contract } con { $coins }: { $message }
do-appoint-house = pedir al grupo { $group } que sea su cámara, con { $time } para cada decisión
do-dismiss-house = prescindir del grupo { $group } como cámara, si en él ya nadie tiene voto
do-become-house = ser la cámara del grupo { $group } y decidir en { $time }
do-end-review = dejar de ser la cámara del grupo { $group }
do-answer = responder a la inquietud del puesto { $seat } de la cámara { $house } sobre la propuesta { $proposal }: { $text }
do-veto = vetar la propuesta { $proposal } del grupo { $group }: { $ground }
do-adopt = adoptar «{ $title }» como { $kind }: { $uri }, sha-256 { $hash }
do-found = fundar el grupo «{ $name }», que nadie más podrá cambiar, con los puestos
do-found-with = fundar el grupo «{ $name }», que nadie más podrá cambiar, y donarle { $coins }, con los puestos
ground-misaligned_with_purpose = no responde al propósito
ground-breach_of_agreement = incumple un acuerdo
ground-capture_or_malice = el grupo ha sido capturado o actúa de mala fe
document-purpose = el propósito
document-requirements = los requisitos
document-cell_state = el estado de la célula
document-other = el documento «{ $name }»
answered-by = al requisito { $requirement } responde { $agreement }

## Inbox: proposals about a seat

need-seat-change = Hay una propuesta para cambiar tu puesto
need-seat-change-passed = Se ha aprobado una propuesta para cambiar tu puesto
need-seat-recovery = Hay una propuesta para dar una nueva cartera a tu puesto
need-seat-recovery-passed = Se ha aprobado una propuesta para dar una nueva cartera a tu puesto
need-seat-handover = Hay una propuesta para dar tu puesto a otra persona
need-seat-handover-passed = Se ha aprobado una propuesta para dar tu puesto a otra persona
need-seat-removal = Hay una propuesta para sacarte del grupo
need-seat-removal-passed = Se ha aprobado una propuesta para sacarte del grupo

## relayer/words/src/reason.rs

why-bank-funds-short = no hay fondos suficientes para este pago
